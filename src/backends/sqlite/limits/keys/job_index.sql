-- Parks a new job of a fair queue under its key, and announces the key. Character 1 is the label for jobs without a
-- key.
--! bind: ns, id
UPDATE holdfast_job
SET parked = 1, concurrency_key = coalesce(concurrency_key, char(1))
-- `|| ''` here and `+ 0` below hide the column from the planner, so that it looks the job up by id.
WHERE ns = ? AND id = ? AND state || '' = 'queued';

--! bind: ns, id
INSERT INTO holdfast_key_hint (ns, lane, key, seq)
SELECT ns, lane, concurrency_key, seq
FROM holdfast_job
WHERE ns = ? AND id = ? AND parked + 0 = 1
ON CONFLICT DO NOTHING
