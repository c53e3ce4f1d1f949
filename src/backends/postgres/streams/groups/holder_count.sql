-- In flight is what the leases say: nothing is counted anywhere else. Of running jobs there are never many.
--! rows: queue text
SELECT coalesce(concurrency_key, own_key) AS key, count(*) AS jobs FROM holdfast.job
WHERE ns = $1 AND state = 'running' AND lane = ANY ($2::text[]) GROUP BY 1
