-- Lists the queues in the archive with one index lookup per queue, however many jobs it has.
WITH RECURSIVE lanes (lane) AS (
  SELECT * FROM (
    SELECT lane FROM holdfast_archive INDEXED BY holdfast_archive_lane WHERE ns = :ns ORDER BY lane LIMIT 1
  )
  UNION ALL
  SELECT (
    SELECT lane FROM holdfast_archive INDEXED BY holdfast_archive_lane
    WHERE ns = :ns AND lane > lanes.lane ORDER BY lane LIMIT 1
  ) FROM lanes WHERE lanes.lane IS NOT NULL
)
SELECT lane FROM lanes WHERE lane IS NOT NULL
