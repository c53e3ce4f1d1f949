-- Counts running jobs per concurrency key from their leases. There is no separate counter, as running jobs are few.
SELECT coalesce(concurrency_key, own_key) AS key, count(*) AS jobs
FROM holdfast_job INDEXED BY holdfast_job_lease
WHERE ns = :ns AND state = 'running' AND lane = :queue
GROUP BY 1
