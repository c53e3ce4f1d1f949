-- Replaces a child's `waits`, the JSON that describes the parents it waits for.
--! rows: id text, waits json
UPDATE holdfast.child AS child
SET waits = input.waits::json
FROM unnest(:rows) AS input (id, waits)
WHERE true
  --@include child_by_id
RETURNING 1
