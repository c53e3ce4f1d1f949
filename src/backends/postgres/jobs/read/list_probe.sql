-- Counts the rows that a listing would scan between two `seq` values. Each part uses the same index as the listing.
--! args: live integer, every integer, states text, queue text, before bigint, floor bigint
WITH RECURSIVE lanes AS (
  (SELECT lane FROM holdfast.archive WHERE ns = $1 ORDER BY lane LIMIT 1)
  UNION ALL
  SELECT (
    SELECT archive.lane FROM holdfast.archive AS archive WHERE archive.ns = $1 AND archive.lane > lanes.lane
    ORDER BY archive.lane LIMIT 1
  )
  FROM lanes WHERE lanes.lane IS NOT NULL
)
SELECT (
  SELECT count(*) FROM holdfast.job WHERE $2::integer = 1 AND seq < $6::bigint AND seq >= $7::bigint AND ns + 0 = $1
) + (
  SELECT coalesce(sum(found.jobs), 0)::bigint FROM lanes CROSS JOIN LATERAL (
    SELECT count(*) AS jobs FROM holdfast.archive AS archive
    WHERE archive.ns = $1 AND archive.lane = lanes.lane AND archive.seq < $6::bigint AND archive.seq >= $7::bigint
  ) AS found WHERE $3::integer = 1 OR lanes.lane = $5::text
) + (
  SELECT coalesce(sum(found.jobs), 0)::bigint FROM json_array_elements_text($4::text::json) AS kind (state) CROSS JOIN LATERAL (
    SELECT count(*) AS jobs FROM holdfast.archive AS archive
    WHERE archive.ns = $1 AND archive.state = kind.state AND archive.state <> 'completed'
      AND archive.seq < $6::bigint AND archive.seq >= $7::bigint
  ) AS found WHERE $5::text IS NULL
) AS jobs
