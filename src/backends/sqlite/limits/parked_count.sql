-- Counts a queue's jobs that are parked under a concurrency key or type label. Topic jobs are parked without a key, so
-- they are not counted.
SELECT count(*) AS jobs
FROM holdfast_job INDEXED BY holdfast_job_parked
WHERE ns = :ns
  AND lane = :queue
  AND state = 'queued'
  AND parked = 1
  AND concurrency_key IS NOT NULL
