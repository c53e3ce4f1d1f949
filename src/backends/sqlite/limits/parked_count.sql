SELECT count(*) AS jobs FROM holdfast_job INDEXED BY holdfast_job_parked
WHERE ns = :ns AND lane = :queue AND state = 'queued' AND parked = 1 AND concurrency_key IS NOT NULL
