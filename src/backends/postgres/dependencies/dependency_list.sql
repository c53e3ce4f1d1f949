-- Lists one page of a parent's dependencies (`link` rows), ordered by child id.
--! rows: id text, after text, limit bigint
SELECT page.*
FROM unnest(:rows) AS input (id, after, "limit")
CROSS JOIN LATERAL (
  SELECT link.parent, link.child
  FROM holdfast.link AS link
  WHERE link.child > input.after
    --@include dependencies_of
  ORDER BY link.child
  LIMIT input."limit"
) AS page
