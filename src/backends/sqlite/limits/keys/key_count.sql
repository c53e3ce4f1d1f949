-- Counts the jobs parked under each concurrency key, up to the limit.
SELECT :key AS key, count(*) AS jobs
FROM (
  SELECT 1
  FROM holdfast_job INDEXED BY holdfast_job_parked
  WHERE ns = :ns
    AND lane = :queue
    AND concurrency_key = :key
    AND state = 'queued'
    AND parked = 1
  LIMIT :limit
)
