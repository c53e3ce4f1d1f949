-- The ages that workers have recorded for their job types (see protocol/retention-messages.ts).

-- fragment: keeps_set_age
-- True if a default age would replace the longer age of a worker that may still be running.
(
  NOT excluded.is_cancelled_set
  AND coalesce(owner.cancelled_ms > excluded.cancelled_ms, true)
  AND abs(excluded.expires_at - owner.expires_at) < :active_ms
)

-- name: retention_owner_set
-- Stores a record for `keep_ms`. An equal record that is younger than `refresh_ms` is not written. With `prunes`, it
-- also deletes the expired records.
--! when: prunes
DELETE FROM holdfast_retention_owner
WHERE namespace_id = :ns AND expires_at <= :now;

INSERT INTO holdfast_retention_owner AS owner
  (namespace_id, queue, type, cancelled_ms, is_cancelled_set, dead_ms, expires_at)
VALUES (:ns, :queue, :type, :cancelled_ms, :is_cancelled_set, :dead_ms, :now + :keep_ms)
ON CONFLICT (namespace_id, queue, type) DO UPDATE SET
  cancelled_ms = CASE WHEN @keeps_set_age THEN owner.cancelled_ms ELSE excluded.cancelled_ms END,
  is_cancelled_set = CASE WHEN @keeps_set_age THEN owner.is_cancelled_set ELSE excluded.is_cancelled_set END,
  dead_ms = excluded.dead_ms,
  expires_at = CASE WHEN @keeps_set_age THEN owner.expires_at ELSE excluded.expires_at END
WHERE (cancelled_ms, is_cancelled_set, dead_ms) IS NOT (:cancelled_ms, :is_cancelled_set, :dead_ms)
  OR abs(excluded.expires_at - expires_at) >= :refresh_ms

-- name: retention_owner_find
-- Returns the record for an unfinished job's queue and type, or else that for the queue's other types.
SELECT job.id, owner.cancelled_ms, owner.is_cancelled_set, owner.dead_ms
FROM holdfast_job AS job
CROSS JOIN holdfast_retention_owner AS owner
  ON owner.namespace_id = :ns AND owner.queue = job.queue AND owner.type IN (job.type, '')
WHERE job.namespace_id = :ns AND job.id = :id AND owner.expires_at > :now
ORDER BY owner.type DESC
LIMIT 1
