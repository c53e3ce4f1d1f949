-- Counts the jobs ahead of each given job in its queue, up to the limit. A job with a concurrency key or in a topic
-- (`line`) has no fixed position, and gets no row.
-- `|| ''` forces a lookup by id. With an index on state, the planner could scan all jobs in that state for each row.
--! rows: id text, limit bigint
WITH
--@include batch_leased_jobs
SELECT
  job.id,
  (
    SELECT count(*)
    FROM (
      SELECT other.priority, other.run_at, other.seq
      FROM holdfast.job AS other
      WHERE other.ns = :ns
        AND other.lane = job.lane
        AND other.state = 'queued'
        AND NOT other.parked
        AND other.seq NOT IN (SELECT seq FROM batch_leased)
      ORDER BY other.priority DESC, other.run_at, other.seq
      LIMIT input."limit"
    ) AS front
    WHERE front.priority > job.priority
      OR (front.priority = job.priority AND (front.run_at, front.seq) < (job.run_at, job.seq))
  ) AS ahead
FROM unnest(:rows) WITH ORDINALITY AS input (id, "limit", i)
JOIN holdfast.job AS job ON job.state || '' = 'queued'
  AND job.concurrency_key IS NULL
  AND job.line IS NULL
  AND job.seq NOT IN (SELECT seq FROM batch_leased)
  --@include by_id
