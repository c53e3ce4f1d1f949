-- Frees idempotency keys. The caller passes only keys whose job no longer exists.
--! rows: queue text, key text, id text
DELETE FROM holdfast.key AS key
USING unnest(:rows) WITH ORDINALITY AS input (lane, key, id, i)
WHERE key.ns = ANY (ARRAY[:ns + 0 * input.i::integer])
  AND key.lane = input.lane
  AND key.key = input.key
  AND key.id = input.id
