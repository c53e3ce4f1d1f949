-- Decrements the counters and frees the idempotency keys of the archive records in `deleted`.
counter_changes AS (
  INSERT INTO holdfast.counter (ns, lane, state, jobs)
  SELECT ns, lane, state, -count(*)
  FROM deleted
  GROUP BY 1, 2, 3
),
freed_keys AS (
  DELETE FROM holdfast.key AS key
  USING deleted
  WHERE key.ns = ANY (ARRAY[deleted.ns])
    AND key.lane = deleted.lane
    AND key.key = deleted.idempotency_key
    AND key.id = deleted.id
)
