-- Lists the queues in the archive with one index lookup per queue, however many jobs it has.
WITH RECURSIVE queues (lane) AS (
  SELECT *
  FROM (
    SELECT lane
    FROM holdfast_archive INDEXED BY holdfast_archive_lane
    WHERE ns = :ns
    ORDER BY lane
    LIMIT 1
  )
  UNION ALL
  SELECT (
    SELECT lane
    FROM holdfast_archive INDEXED BY holdfast_archive_lane
    WHERE ns = :ns AND lane > queues.lane
    ORDER BY lane
    LIMIT 1
  )
  FROM queues
  WHERE queues.lane IS NOT NULL
)
SELECT lane
FROM queues
WHERE lane IS NOT NULL
