-- Lists the queues with jobs that have deadlines and are not running, with one index lookup per queue.
WITH RECURSIVE queues AS (
  (
    SELECT lane
    FROM holdfast.job
    WHERE ns = :ns AND deadline_at IS NOT NULL AND state <> 'running'
    ORDER BY lane
    LIMIT 1
  )
  UNION ALL
  SELECT (
    SELECT job.lane
    FROM holdfast.job AS job
    WHERE job.ns = :ns
      AND job.lane > queues.lane
      AND deadline_at IS NOT NULL
      AND state <> 'running'
    ORDER BY job.lane
    LIMIT 1
  )
  FROM queues
  WHERE queues.lane IS NOT NULL
)
SELECT lane
FROM queues
WHERE lane IS NOT NULL
