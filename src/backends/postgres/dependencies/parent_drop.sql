-- Deletes the dependency rows of a parent whose job no longer exists, once all its children have been notified.
--! rows: id text
WITH deleted_parents AS (
  DELETE FROM holdfast.parent AS parent
  USING unnest(:id) WITH ORDINALITY AS input (id, i)
  WHERE NOT parent.telling
    AND (
      SELECT job.seq
      FROM holdfast.job AS job
      WHERE true
        --@include by_id
      LIMIT 1
    ) IS NULL
    AND (
      SELECT archive.seq
      FROM holdfast.archive AS archive
      WHERE true
        --@include record_by_id
      LIMIT 1
    ) IS NULL
    --@include parent_by_id
  RETURNING parent.id
),
deleted_dependencies AS (
  DELETE FROM holdfast.link AS link
  USING deleted_parents AS input
  WHERE true
    --@include dependencies_of
)
SELECT 1
FROM deleted_parents
