-- Counts the rows that a listing would scan between two `seq` values. Each part uses the same index as the listing.
--! args: live integer, every integer, states text, queue text, before bigint, floor bigint
WITH RECURSIVE lanes AS (
  (SELECT lane FROM holdfast.archive WHERE ns = :ns ORDER BY lane LIMIT 1)
  UNION ALL
  SELECT (
    SELECT archive.lane FROM holdfast.archive AS archive WHERE archive.ns = :ns AND archive.lane > lanes.lane
    ORDER BY archive.lane LIMIT 1
  )
  FROM lanes WHERE lanes.lane IS NOT NULL
)
SELECT (
  SELECT count(*) FROM holdfast.job WHERE :live = 1 AND seq < :before AND seq >= :floor AND ns + 0 = :ns
) + (
  SELECT coalesce(sum(found.jobs), 0)::bigint FROM lanes CROSS JOIN LATERAL (
    SELECT count(*) AS jobs FROM holdfast.archive AS archive
    WHERE archive.ns = :ns AND archive.lane = lanes.lane AND archive.seq < :before AND archive.seq >= :floor
  ) AS found WHERE :every = 1 OR lanes.lane = :queue
) + (
  SELECT coalesce(sum(found.jobs), 0)::bigint FROM json_array_elements_text(:states::json) AS kind (state) CROSS JOIN LATERAL (
    SELECT count(*) AS jobs FROM holdfast.archive AS archive
    WHERE archive.ns = :ns AND archive.state = kind.state AND archive.state <> 'completed'
      AND archive.seq < :before AND archive.seq >= :floor
  ) AS found WHERE :queue IS NULL
) AS jobs
