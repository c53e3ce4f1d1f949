-- Deletes throttle keys whose period has ended.
--! args: limit bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
input AS MATERIALIZED (
  SELECT key.name
  FROM holdfast.deduplication AS key
  WHERE key.ns = :ns
    AND key.expires_at <= (SELECT now FROM clock)
  ORDER BY key.expires_at
  LIMIT :limit
  FOR UPDATE SKIP LOCKED
)
DELETE FROM holdfast.deduplication AS key
USING input
WHERE true
  --@include key_by_name
