-- Updates deduplication keys that the caller has locked. `KeyRow` in sql/deduplication/key.ts describes the columns.
--! rows: name text, owner_id text, follow_up_id text, debounced_id text, expires_at bigint, senders text
UPDATE holdfast.deduplication AS key
SET
  owner_id = input.owner_id,
  follow_up_id = input.follow_up_id,
  debounced_id = input.debounced_id,
  expires_at = input.expires_at,
  senders = input.senders
FROM unnest(:rows) AS input (name, owner_id, follow_up_id, debounced_id, expires_at, senders)
WHERE true
  --@include key_by_name
