-- Makes a newly inserted job wait for its parents. Release 0.1.0 may have finished a job with the same id and left its
-- row, so the insert overwrites on conflict. `ask_at` is the time at which the child first polls its parents, and
-- `linked` marks a job with dependencies.
INSERT INTO holdfast_child (ns, id, lane, ask_at, asked, waits)
VALUES (:ns, :id, :queue, :now + :in_ms, 0, :waits)
ON CONFLICT (ns, id) DO UPDATE SET
  ask_at = excluded.ask_at,
  asked = 0,
  waits = excluded.waits;

-- A fair queue has set the job aside by key (`parked`), with character 1 standing for no key. Undo that, so that the
-- job is released into the ready index, where a claim finds it without a hint. Topic jobs (`line`) are always parked.
UPDATE holdfast_job
SET
  state = 'waiting',
  linked = 1,
  parked = line IS NOT NULL,
  concurrency_key = nullif(concurrency_key, char(1))
WHERE ns = :ns AND id = :id
