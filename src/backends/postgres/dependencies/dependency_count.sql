-- Counts the children of a parent, and how many of them are triggers. Each `link` row is one dependency. The id of a
-- trigger starts with `~`, which sorts after all job ids.
--! rows: id text
SELECT counts.*
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
CROSS JOIN LATERAL (
  SELECT count(*)::integer AS children, (count(*) FILTER (WHERE link.child >= '~'))::integer AS triggers
  FROM holdfast.link AS link
  WHERE true
    --@include dependencies_of
) AS counts
ORDER BY input.i
