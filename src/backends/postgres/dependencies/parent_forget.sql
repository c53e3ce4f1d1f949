-- Deletes a parent's dependency rows and restores normal retention for its archive record.
--! rows: id text
WITH deleted_parents AS (
  DELETE FROM holdfast.parent AS parent
  USING unnest(:id) WITH ORDINALITY AS input (id, i)
  WHERE true
    --@include parent_by_id
  RETURNING parent.id, parent.state, parent.keep_until, parent.output_until
),
unpinned AS (
  UPDATE holdfast.archive AS archive
  SET
    keep_until = input.keep_until,
    output_until = input.output_until
  FROM deleted_parents AS input
  WHERE input.state IS NOT NULL
    --@include record_by_id
),
deleted_dependencies AS (
  DELETE FROM holdfast.link AS link
  USING unnest(:id) WITH ORDINALITY AS input (id, i)
  WHERE true
    --@include dependencies_of
)
SELECT 1
FROM deleted_parents
