-- Lists the children that have not been notified of a parent's latest outcome. `news` is the version of that outcome,
-- and `told` is the last version that the child was notified of.
--! rows: id text, news integer, limit bigint
SELECT page.*
FROM unnest(:rows) AS input (id, news, "limit")
CROSS JOIN LATERAL (
  SELECT link.parent, link.child
  FROM holdfast.link AS link
  WHERE link.told < input.news
    --@include dependencies_of
  ORDER BY link.child
  LIMIT input."limit"
) AS page
