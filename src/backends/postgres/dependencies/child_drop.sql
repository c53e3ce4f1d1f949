-- Deletes a job's `child` row, which lists the parents that it waits for.
--! rows: id text
DELETE FROM holdfast.child AS child
USING unnest(:id) WITH ORDINALITY AS input (id, i)
WHERE true
  --@include child_by_id
RETURNING 1
