-- Counts the ready jobs that would be claimed before a job, up to `limit`. Returns no row for a job that is not queued,
-- has a concurrency key or belongs to a topic (`line` is its partition queue).
SELECT
  job.id,
  (
    SELECT count(*)
    FROM (
      SELECT priority, run_at, seq
      FROM holdfast_job INDEXED BY holdfast_job_ready
      WHERE ns = :ns AND lane = job.lane AND state = 'queued' AND parked = 0
      ORDER BY priority DESC, run_at
      LIMIT :limit
    ) AS other
    WHERE other.priority > job.priority
      OR (other.priority = job.priority AND (other.run_at, other.seq) < (job.run_at, job.seq))
  ) AS ahead
FROM holdfast_job AS job
WHERE job.ns = :ns
  AND job.id = :id
  AND job.state = 'queued'
  AND job.concurrency_key IS NULL
  AND job.line IS NULL
