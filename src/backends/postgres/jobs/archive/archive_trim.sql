-- Deletes the archived jobs that are over the retention count, up to sequence number `last`. Concurrent runs are safe,
-- because each deletes only jobs older than all retained ones.
--! args: queue text, state text, last bigint, limit bigint, after bigint
-- Pinned parents are not deleted here. They are marked as due for their next retention check.
WITH parent AS (
  UPDATE holdfast.parent AS parent SET keep_until = clock.now, look_at = clock.now
  FROM (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now) AS clock CROSS JOIN LATERAL (
    SELECT other.id FROM holdfast.parent AS other
    WHERE other.ns = :ns AND other.lane = :queue AND other.state = :state AND other.seq <= :last
      AND (other.keep_until IS NULL OR other.keep_until > clock.now)
    ORDER BY other.seq LIMIT :limit
  ) AS input
  WHERE true
--@include parent_by_id
),
picked AS MATERIALIZED (
  SELECT old.ns, old.lane, old.seq FROM holdfast.archive AS old
  WHERE old.ns = :ns AND old.lane = :queue AND old.state = :state AND old.seq > :after AND old.seq <= :last
    AND (
      SELECT parent.seq FROM holdfast.parent AS parent
      WHERE parent.ns = :ns AND parent.lane = :queue AND parent.state = :state AND parent.seq = old.seq LIMIT 1
    ) IS NULL
  ORDER BY old.seq LIMIT :limit FOR UPDATE SKIP LOCKED
),
gone AS (
  DELETE FROM holdfast.archive AS archive USING picked
  WHERE archive.ns = ANY (ARRAY[picked.ns]) AND archive.lane = picked.lane AND archive.seq = picked.seq
  RETURNING archive.seq, archive.ns, archive.lane, archive.state, archive.id, archive.idempotency_key
),
--@include uncount_archived
SELECT seq FROM gone
