-- Deletes deduplication keys that no job holds any more. The caller has locked them.
--! rows: name text
DELETE FROM holdfast.deduplication AS key
USING unnest(:name) AS input (name)
WHERE true
  --@include key_by_name
