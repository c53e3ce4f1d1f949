-- Records the completed replay that resolved a failed parent (`made_good_by`). The version of the parent's outcome
-- (`news`) becomes 2 and its pending flag (`telling`) is set, so that its children are notified again. `|| ''` stops
-- the planner from scanning the index of all unsuccessful jobs.
--! rows: id text, by text
WITH resolved AS (
  UPDATE holdfast.archive AS archive
  SET made_good_by = input.by
  FROM unnest(:rows) AS input (id, by)
  WHERE archive.state || '' <> 'completed'
    --@include record_by_id
)
UPDATE holdfast.parent AS parent
SET
  news = 2,
  telling = EXISTS (
    SELECT FROM holdfast.link AS link
    WHERE true
      --@include dependencies_of
  )
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
WHERE parent.state <> 'completed'
  AND parent.news = 1
  --@include parent_by_id
RETURNING 1
