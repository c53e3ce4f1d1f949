-- Frees the idempotency keys of the jobs in `finished` that are not retained.
freed_keys AS (
  DELETE FROM holdfast.key AS key
  USING finished
  WHERE finished.idempotency_key IS NOT NULL
    AND finished.keep_ms <= 0
    AND key.ns = ANY (ARRAY[finished.ns])
    AND key.lane = finished.lane
    AND key.key = finished.idempotency_key
    AND key.id = finished.id
)
