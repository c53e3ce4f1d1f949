-- Counts the children of a parent. Each `link` row is one dependency.
--! rows: id text
SELECT (
  SELECT count(*)
  FROM holdfast.link AS link
  WHERE true
    --@include dependencies_of
)::integer AS children
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
