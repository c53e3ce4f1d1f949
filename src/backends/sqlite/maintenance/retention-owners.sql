-- The ages that workers have recorded for their job types (see protocol/retention-messages.ts).

-- name: retention_owner_set
-- Stores a record for `keep_ms`. An equal record that is younger than `refresh_ms` is not written.
INSERT INTO holdfast_retention_owner (namespace_id, queue, type, cancelled_ms, is_cancelled_set, dead_ms, expires_at)
VALUES (:ns, :queue, :type, :cancelled_ms, :is_cancelled_set, :dead_ms, :now + :keep_ms)
ON CONFLICT (namespace_id, queue, type) DO UPDATE SET
  cancelled_ms = excluded.cancelled_ms,
  is_cancelled_set = excluded.is_cancelled_set,
  dead_ms = excluded.dead_ms,
  expires_at = excluded.expires_at
WHERE (cancelled_ms, is_cancelled_set, dead_ms) IS NOT (:cancelled_ms, :is_cancelled_set, :dead_ms)
  OR abs(excluded.expires_at - expires_at) >= :refresh_ms

-- name: retention_owner_prune
-- Deletes the expired records.
DELETE FROM holdfast_retention_owner
WHERE namespace_id = :ns AND expires_at <= :now

-- name: retention_owner_find
-- Returns the record for an unfinished job's queue and type.
SELECT job.id, owner.cancelled_ms, owner.is_cancelled_set, owner.dead_ms
FROM holdfast_job AS job
CROSS JOIN holdfast_retention_owner AS owner
  ON owner.namespace_id = :ns AND owner.queue = job.queue AND owner.type = job.type
WHERE job.namespace_id = :ns AND job.id = :id AND owner.expires_at > :now
