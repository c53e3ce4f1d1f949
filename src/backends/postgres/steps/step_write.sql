-- The last statement in a transaction of the caller's. Whoever takes the job away waits for this lock, and then sees the record; FOR KEY SHARE
-- would let them pass. The row is changed only once, so that transactions of one job in REPEATABLE READ are no conflict for each other.
--! args: id text, token text, number integer, head text, value value
WITH held AS MATERIALIZED (
  SELECT job.seq, job.recorded FROM holdfast.job AS job
  WHERE job.ns = $1 AND job.id = $2::text AND job.state || '' = 'running' AND job.token = $3::text
  FOR NO KEY UPDATE
),
marked AS (
  UPDATE holdfast.job AS job SET recorded = true
  WHERE job.ns = $1 AND job.id = $2::text AND EXISTS (SELECT 1 FROM held WHERE NOT held.recorded)
)
INSERT INTO holdfast.job_step (job_seq, number, at, head, value)
SELECT held.seq, $4::integer, floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint, $5::text, $6::text FROM held
RETURNING 1 AS written
