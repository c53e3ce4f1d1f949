-- Removes and returns the deferred keys that it can lock, and those that no longer exist (`is_locked` = 0). A key
-- is deferred if it was locked when its job finished.
--! args: limit bigint
WITH available AS MATERIALIZED (
  SELECT input.ctid AS row_id, input.name, locked.name IS NOT NULL AS is_locked
  FROM holdfast.deduplication_deferred AS input
  LEFT JOIN LATERAL (
    SELECT key.name
    FROM holdfast.deduplication AS key
    WHERE true
      --@include key_by_name
    LIMIT 1
    FOR UPDATE SKIP LOCKED
  ) AS locked ON true
  WHERE input.ns = :ns
    AND (
      locked.name IS NOT NULL
      OR (
        SELECT true
        FROM holdfast.deduplication AS key
        WHERE true
          --@include key_by_name
      ) IS NULL
    )
  ORDER BY input.seq
  LIMIT :limit
  FOR UPDATE OF input SKIP LOCKED
),
deleted AS (
  DELETE FROM holdfast.deduplication_deferred AS deferred
  WHERE deferred.ctid = ANY (ARRAY(SELECT row_id FROM available))
)
SELECT name, is_locked::integer
FROM available
