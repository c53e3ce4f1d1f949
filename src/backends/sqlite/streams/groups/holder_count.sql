-- In flight is what the leases say: nothing is counted anywhere else. Of running jobs there are never many.
SELECT coalesce(concurrency_key, own_key) AS key, count(*) AS jobs FROM holdfast_job INDEXED BY holdfast_job_lease
WHERE ns = :ns AND state = 'running' AND lane = :queue GROUP BY 1
