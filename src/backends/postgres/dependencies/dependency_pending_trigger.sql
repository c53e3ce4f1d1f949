-- Returns a row for a parent with a hook or caller trigger that has not been confirmed (`told` is 0). Such a trigger
-- needs the parent's record. The id of a trigger starts with `~`, which sorts after all job ids.
--! rows: id text
SELECT pending.*
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
CROSS JOIN LATERAL (
  SELECT link.parent
  FROM holdfast.link AS link
  WHERE link.child >= '~'
    AND link.told = 0
    AND (link.child LIKE '~hook/%' OR link.child LIKE '~caller/%')
    --@include dependencies_of
  LIMIT 1
) AS pending
