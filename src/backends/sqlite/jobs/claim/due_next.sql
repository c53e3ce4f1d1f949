-- Returns the time at which a queue's next delayed job or retry is due.
SELECT run_at
FROM holdfast_job INDEXED BY holdfast_job_due
WHERE ns = :ns AND lane = :queue AND state IN ('scheduled', 'retry_wait')
ORDER BY run_at
LIMIT 1
