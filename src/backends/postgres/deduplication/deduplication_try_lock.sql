-- Locks the keys of finished jobs without waiting. Keys that it cannot lock are recorded as deferred, and returned.
--! rows: name text
WITH locked AS MATERIALIZED (
  SELECT key.name
  FROM unnest(:name) AS input (name)
  JOIN holdfast.deduplication AS key ON true
    --@include key_by_name
  FOR UPDATE OF key
  -- @guard postgres-ack-skips-locked-key
  SKIP LOCKED
),
skipped AS MATERIALIZED (
  SELECT unnest(:name) COLLATE "C" AS name
  EXCEPT
  SELECT name
  FROM locked
)
INSERT INTO holdfast.deduplication_deferred (ns, name)
SELECT :ns, name
FROM skipped
RETURNING name
