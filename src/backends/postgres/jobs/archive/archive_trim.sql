-- Deletes the archived jobs that are over the retention count, up to sequence number `last`. Concurrent runs are safe,
-- because each deletes only jobs older than all retained ones.
--! args: queue text, state text, last bigint, limit bigint, after bigint
-- Pinned parents are not deleted here. They are marked as due for their next retention check.
WITH parent AS (
  UPDATE holdfast.parent AS parent SET keep_until = clock.now, look_at = clock.now
  FROM (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now) AS clock CROSS JOIN LATERAL (
    SELECT other.id FROM holdfast.parent AS other
    WHERE other.ns = $1 AND other.lane = $2::text AND other.state = $3::text AND other.seq <= $4::bigint
      AND (other.keep_until IS NULL OR other.keep_until > clock.now)
    ORDER BY other.seq LIMIT $5::bigint
  ) AS input
  WHERE true
--@include parent_by_id
),
picked AS MATERIALIZED (
  SELECT old.ns, old.lane, old.seq FROM holdfast.archive AS old
  WHERE old.ns = $1 AND old.lane = $2::text AND old.state = $3::text AND old.seq > $6::bigint AND old.seq <= $4::bigint
    AND (
      SELECT parent.seq FROM holdfast.parent AS parent
      WHERE parent.ns = $1 AND parent.lane = $2::text AND parent.state = $3::text AND parent.seq = old.seq LIMIT 1
    ) IS NULL
  ORDER BY old.seq LIMIT $5::bigint FOR UPDATE SKIP LOCKED
),
gone AS (
  DELETE FROM holdfast.archive AS archive USING picked
  WHERE archive.ns = ANY (ARRAY[picked.ns]) AND archive.lane = picked.lane AND archive.seq = picked.seq
  RETURNING archive.seq, archive.ns, archive.lane, archive.state, archive.id, archive.idempotency_key
),
--@include uncount_archived
SELECT seq FROM gone
