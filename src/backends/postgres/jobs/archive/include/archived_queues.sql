-- The queues that have archived jobs, followed by a NULL row. It skips from queue to queue, with one index lookup each.
WITH RECURSIVE queues AS (
  (
    SELECT lane
    FROM holdfast.archive
    WHERE ns = :ns
    ORDER BY lane
    LIMIT 1
  )
  UNION ALL
  SELECT (
    SELECT archive.lane
    FROM holdfast.archive AS archive
    WHERE archive.ns = :ns AND archive.lane > queues.lane
    ORDER BY archive.lane
    LIMIT 1
  )
  FROM queues
  WHERE queues.lane IS NOT NULL
)
