-- Deletes expired deduplication records, skipping those that another session has locked.
--! args: keep_ms bigint, limit bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
DELETE FROM holdfast.sent AS sent WHERE sent.ctid = ANY (ARRAY(
  SELECT old.ctid FROM holdfast.sent AS old WHERE old.ns = $1 AND old.at < (SELECT now FROM clock) - $2::bigint
  ORDER BY old.at LIMIT $3::bigint FOR UPDATE SKIP LOCKED
))
