-- Counts the jobs parked under each concurrency key, up to the limit.
--! args: queue text, limit bigint
--! rows: key text
SELECT
  input.key,
  (
    SELECT count(*)
    FROM (
      SELECT FROM holdfast.job AS job
      WHERE job.ns = :ns
        AND job.lane = :queue
        AND job.concurrency_key = input.key
        AND job.state = 'queued'
        AND job.parked
      ORDER BY job.priority DESC, job.run_at, job.seq
      LIMIT :limit
    ) AS capped
  ) AS jobs
FROM unnest(:rows) AS input (key)
