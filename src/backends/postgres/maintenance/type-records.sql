-- The hooks and the codec that workers have recorded for their job types (see protocol/type-messages.ts).

-- name: type_record_set
-- Stores records for `keep_ms`. A type without facts gets no new row. An equal record that is younger than `refresh_ms`
-- is neither written nor locked. With `prunes`, it also deletes the expired records.
--! args: keep_ms bigint, refresh_ms bigint, prunes integer
--! rows: queue text, type text, facts text
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
input AS MATERIALIZED (SELECT * FROM unnest(:rows) AS row (queue, type, facts)),
-- Leaves out the records of the input, because one statement cannot both delete and update a row.
deleted AS (
  DELETE FROM holdfast.type_record
  WHERE :prunes = 1 AND ctid = ANY (ARRAY(
    SELECT ctid
    FROM holdfast.type_record
    WHERE namespace_id = :ns
      AND expires_at <= (SELECT now FROM clock)
      AND (queue, type) NOT IN (SELECT queue, type FROM input)
    FOR UPDATE SKIP LOCKED
  ))
)
INSERT INTO holdfast.type_record (namespace_id, queue, type, facts, expires_at)
SELECT :ns, queue, type, facts, clock.now + :keep_ms
FROM clock, input
WHERE coalesce((
  SELECT stored.facts IS DISTINCT FROM input.facts OR abs(clock.now + :keep_ms - stored.expires_at) >= :refresh_ms
  FROM holdfast.type_record AS stored
  WHERE stored.namespace_id = :ns AND stored.queue = input.queue AND stored.type = input.type
), facts IS NOT NULL)
-- A fixed order prevents deadlocks between concurrent calls.
ORDER BY queue, type
ON CONFLICT (namespace_id, queue, type) DO UPDATE SET facts = excluded.facts, expires_at = excluded.expires_at

-- name: type_record_list
-- Lists the records that have facts and have not expired.
SELECT queue, type, facts, expires_at
FROM holdfast.type_record
WHERE namespace_id = :ns AND facts IS NOT NULL AND expires_at > (SELECT @now_ms)
