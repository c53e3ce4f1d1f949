-- Lists the queues that have delayed jobs, with one index lookup per queue.
WITH RECURSIVE queues AS (
  (
    SELECT lane
    FROM holdfast.job
    WHERE ns = :ns AND state IN ('scheduled', 'retry_wait')
    ORDER BY lane
    LIMIT 1
  )
  UNION ALL
  SELECT (
    SELECT job.lane
    FROM holdfast.job AS job
    WHERE job.ns = :ns AND job.lane > queues.lane AND state IN ('scheduled', 'retry_wait')
    ORDER BY job.lane
    LIMIT 1
  )
  FROM queues
  WHERE queues.lane IS NOT NULL
)
SELECT lane
FROM queues
WHERE lane IS NOT NULL
