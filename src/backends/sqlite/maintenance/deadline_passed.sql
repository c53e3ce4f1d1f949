-- Lists a queue's jobs that are past their deadline and not running, earliest deadline first.
SELECT id, state, token
FROM holdfast_job INDEXED BY holdfast_job_deadline
WHERE ns = :ns
  AND lane = :queue
  AND deadline_at <= :now
  AND state <> 'running'
ORDER BY deadline_at
LIMIT :limit
