-- Deletes expired deduplication records, skipping those that another session has locked.
--! args: keep_ms bigint, limit bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
DELETE FROM holdfast.sent AS sent WHERE sent.ctid = ANY (ARRAY(
  SELECT old.ctid FROM holdfast.sent AS old WHERE old.ns = :ns AND old.at < (SELECT now FROM clock) - :keep_ms
  ORDER BY old.at LIMIT :limit FOR UPDATE SKIP LOCKED
))
