-- Deletes the archived jobs that are over the retention count, up to sequence number `last`. Concurrent runs are safe,
-- because each deletes only jobs older than all retained ones.
--! args: queue text, state text, last bigint, limit bigint, after bigint
-- A pinned parent is a job that is retained for its children. It is not deleted here, but its next retention check
-- (`look_at`) is made due.
WITH expired_parents AS (
  UPDATE holdfast.parent AS parent
  SET keep_until = clock.now, look_at = clock.now
  FROM (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now) AS clock
  CROSS JOIN LATERAL (
    SELECT pinned.id
    FROM holdfast.parent AS pinned
    WHERE pinned.ns = :ns
      AND pinned.lane = :queue
      AND pinned.state = :state
      AND pinned.seq <= :last
      AND (pinned.keep_until IS NULL OR pinned.keep_until > clock.now)
    ORDER BY pinned.seq
    LIMIT :limit
  ) AS input
  WHERE true
    --@include parent_by_id
),
picked AS MATERIALIZED (
  SELECT surplus.ns, surplus.lane, surplus.seq
  FROM holdfast.archive AS surplus
  WHERE surplus.ns = :ns
    AND surplus.lane = :queue
    AND surplus.state = :state
    AND surplus.seq > :after
    AND surplus.seq <= :last
    AND (
      SELECT parent.seq
      FROM holdfast.parent AS parent
      WHERE parent.ns = :ns
        AND parent.lane = :queue
        AND parent.state = :state
        AND parent.seq = surplus.seq
      LIMIT 1
    ) IS NULL
  ORDER BY surplus.seq
  LIMIT :limit
  FOR UPDATE SKIP LOCKED
),
deleted AS (
  DELETE FROM holdfast.archive AS archive
  USING picked
  WHERE archive.ns = ANY (ARRAY[picked.ns]) AND archive.lane = picked.lane AND archive.seq = picked.seq
  RETURNING archive.seq, archive.ns, archive.lane, archive.state, archive.id, archive.idempotency_key
),
--@include orphan_chunks,
--@include delete_chunks,
--@include uncount_archived
SELECT seq
FROM deleted
