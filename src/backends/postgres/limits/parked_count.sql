-- Counts a queue's jobs that are parked under a concurrency key or type label. Topic jobs are parked without a key, so
-- they are not counted.
--! args: queue text
SELECT count(*) AS jobs
FROM holdfast.job
WHERE ns = :ns
  AND lane = :queue
  AND state = 'queued'
  AND parked
  AND concurrency_key IS NOT NULL
