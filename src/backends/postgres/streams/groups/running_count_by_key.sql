-- Counts running jobs per concurrency key. There is no separate counter, because running jobs are always few.
--! rows: queue text
SELECT coalesce(concurrency_key, own_key) AS key, count(*) AS jobs
FROM holdfast.job
WHERE ns = :ns AND state = 'running' AND lane = ANY (:queue)
GROUP BY 1
