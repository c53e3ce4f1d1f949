-- Deletes expired records from `archive_undated` and `archive_rest`. Daily partitions are dropped whole instead. The
-- `to_regclass` check avoids a scan of `archive_rest` when `archive_undated` does not exist.
--! args: limit bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
deleted_undated AS (
  DELETE FROM holdfast.archive AS archive
  WHERE to_regclass('holdfast.archive_undated') IS NOT NULL
    AND archive.expiry_day = -1
    AND archive.ctid = ANY (ARRAY(
      SELECT expired.ctid
      FROM holdfast.archive AS expired
      WHERE to_regclass('holdfast.archive_undated') IS NOT NULL
        AND expired.expiry_day = -1
        AND expired.ns = :ns
        AND expired.keep_until <= (SELECT now FROM clock)
      ORDER BY expired.keep_until
      LIMIT :limit
      FOR UPDATE SKIP LOCKED
    ))
  RETURNING archive.seq, archive.ns, archive.lane, archive.state, archive.id, archive.idempotency_key
),
deleted_rest AS (
  DELETE FROM holdfast.archive_rest AS archive
  WHERE archive.ctid = ANY (ARRAY(
    SELECT expired.ctid
    FROM holdfast.archive_rest AS expired
    WHERE expired.ns = :ns
      AND expired.keep_until <= (SELECT now FROM clock)
    ORDER BY expired.keep_until
    LIMIT :limit - (SELECT count(*) FROM deleted_undated)
    FOR UPDATE SKIP LOCKED
  ))
  RETURNING archive.seq, archive.ns, archive.lane, archive.state, archive.id, archive.idempotency_key
),
deleted AS (
  SELECT *
  FROM deleted_undated
  UNION ALL
  SELECT *
  FROM deleted_rest
),
--@include orphan_chunks,
--@include delete_chunks,
--@include uncount_archived
SELECT 1
FROM deleted
