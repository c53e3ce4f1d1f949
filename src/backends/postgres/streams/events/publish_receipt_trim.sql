-- Deletes expired deduplication records, skipping those that another session has locked.
--! args: keep_ms bigint, limit bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
DELETE FROM holdfast.sent AS sent
WHERE sent.ctid = ANY (ARRAY(
  SELECT expired.ctid
  FROM holdfast.sent AS expired
  WHERE expired.ns = :ns
    AND expired.at < (SELECT now FROM clock) - :keep_ms
  ORDER BY expired.at
  LIMIT :limit
  FOR UPDATE SKIP LOCKED
))
