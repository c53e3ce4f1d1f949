-- Returns the run time of the job that would be claimed next from a queue. Ignores the jobs that were set aside
-- (`parked`), for example by a limit on their concurrency key.
SELECT run_at
FROM holdfast_job INDEXED BY holdfast_job_ready
WHERE ns = :ns AND lane = :queue AND state = 'queued' AND parked = 0
ORDER BY priority DESC, run_at, seq
LIMIT 1
