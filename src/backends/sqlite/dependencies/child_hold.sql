-- A job that was just stored, and waits for others. An earlier release may have ended it before, and left its row here.
INSERT INTO holdfast_child (ns, id, lane, ask_at, asked, waits)
VALUES (:ns, :id, :queue, :now + :in_ms, 0, :waits)
ON CONFLICT (ns, id) DO UPDATE SET ask_at = excluded.ask_at, asked = 0, waits = excluded.waits;

UPDATE holdfast_job SET state = 'waiting', linked = 1 WHERE ns = :ns AND id = :id
