-- Lists the queues that have delayed jobs, with one index lookup per queue.
WITH RECURSIVE queues (lane) AS (
  SELECT *
  FROM (
    SELECT lane
    FROM holdfast_job INDEXED BY holdfast_job_due
    WHERE ns = :ns AND state IN ('scheduled', 'retry_wait')
    ORDER BY lane
    LIMIT 1
  )
  UNION ALL
  SELECT (
    SELECT lane
    FROM holdfast_job INDEXED BY holdfast_job_due
    WHERE ns = :ns AND lane > queues.lane AND state IN ('scheduled', 'retry_wait')
    ORDER BY lane
    LIMIT 1
  )
  FROM queues
  WHERE queues.lane IS NOT NULL
)
SELECT lane
FROM queues
WHERE lane IS NOT NULL
