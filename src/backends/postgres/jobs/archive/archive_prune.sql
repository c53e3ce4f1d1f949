-- Deletes expired records from `archive_undated` and `archive_rest`. Daily partitions are dropped whole instead. The
-- `to_regclass` check avoids a scan of `archive_rest` when `archive_undated` does not exist.
--! args: limit bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
undated AS (
  DELETE FROM holdfast.archive AS archive
  WHERE to_regclass('holdfast.archive_undated') IS NOT NULL AND archive.expiry_day = -1 AND archive.ctid = ANY (ARRAY(
    SELECT old.ctid FROM holdfast.archive AS old
    WHERE to_regclass('holdfast.archive_undated') IS NOT NULL AND old.expiry_day = -1 AND old.ns = :ns AND old.keep_until <= (SELECT now FROM clock)
    ORDER BY old.keep_until LIMIT :limit FOR UPDATE SKIP LOCKED
  ))
  RETURNING archive.ns, archive.lane, archive.state, archive.id, archive.idempotency_key
),
rest AS (
  DELETE FROM holdfast.archive_rest AS archive
  WHERE archive.ctid = ANY (ARRAY(
    SELECT old.ctid FROM holdfast.archive_rest AS old WHERE old.ns = :ns AND old.keep_until <= (SELECT now FROM clock)
    ORDER BY old.keep_until LIMIT :limit - (SELECT count(*) FROM undated) FOR UPDATE SKIP LOCKED
  ))
  RETURNING archive.ns, archive.lane, archive.state, archive.id, archive.idempotency_key
),
gone AS (SELECT * FROM undated UNION ALL SELECT * FROM rest),
--@include uncount_archived
SELECT 1 FROM gone
