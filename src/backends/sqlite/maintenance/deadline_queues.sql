-- Lists the queues that have waiting jobs with a deadline, with one index lookup per queue.
WITH RECURSIVE queues (lane) AS (
  SELECT *
  FROM (
    SELECT lane
    FROM holdfast_job INDEXED BY holdfast_job_deadline
    WHERE ns = :ns AND deadline_at IS NOT NULL AND state <> 'running'
    ORDER BY lane
    LIMIT 1
  )
  UNION ALL
  SELECT (
    SELECT lane
    FROM holdfast_job INDEXED BY holdfast_job_deadline
    WHERE ns = :ns
      AND lane > queues.lane
      AND deadline_at IS NOT NULL
      AND state <> 'running'
    ORDER BY lane
    LIMIT 1
  )
  FROM queues
  WHERE queues.lane IS NOT NULL
)
SELECT lane
FROM queues
WHERE lane IS NOT NULL
