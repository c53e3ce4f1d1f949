-- Writes a checkpoint as the last statement of the application's transaction. A session that takes over the job waits
-- for this lock and then sees the checkpoint. FOR KEY SHARE would not block it. The job's row is updated only once, so
-- that the job's transactions do not conflict under REPEATABLE READ.
--! args: id text, token text, number integer, head text, value value
WITH leased AS MATERIALIZED (
  SELECT job.seq, job.recorded
  FROM holdfast.job AS job
  WHERE job.ns = :ns
    AND job.id = :id
    AND job.state || '' = 'running'
    AND job.token = :token
  FOR NO KEY UPDATE
),
marked AS (
  UPDATE holdfast.job AS job
  SET recorded = true
  WHERE job.ns = :ns
    AND job.id = :id
    AND EXISTS (SELECT 1 FROM leased WHERE NOT leased.recorded)
)
INSERT INTO holdfast.job_step (job_seq, number, at, head, value)
SELECT leased.seq, :number, floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint, :head, :value
FROM leased
RETURNING 1 AS written
