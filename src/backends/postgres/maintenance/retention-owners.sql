-- The ages that workers have recorded for their job types (see protocol/retention-messages.ts).

-- fragment: keeps_set_age
-- True if a default age would replace the longer age of a worker that may still be running.
(
  NOT excluded.is_cancelled_set
  AND coalesce(owner.cancelled_ms > excluded.cancelled_ms, true)
  AND abs(excluded.expires_at - owner.expires_at) < :active_ms
)

-- name: retention_owner_set
-- Stores a record for `keep_ms`. An equal record that is younger than `refresh_ms` is neither written nor locked, so
-- that the workers of a large fleet do not wait for each other. With `prunes`, it also deletes the expired records.
--! args: keep_ms bigint, refresh_ms bigint, active_ms bigint, prunes integer
--! rows: queue text, type text, cancelled_ms bigint, is_cancelled_set integer, dead_ms bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
input AS MATERIALIZED (SELECT * FROM unnest(:rows) AS row (queue, type, cancelled_ms, is_cancelled_set, dead_ms)),
-- Leaves out the records of the input, because one statement cannot both delete and update a row.
deleted AS (
  DELETE FROM holdfast.retention_owner
  WHERE :prunes = 1 AND ctid = ANY (ARRAY(
    SELECT ctid
    FROM holdfast.retention_owner
    WHERE namespace_id = :ns
      AND expires_at <= (SELECT now FROM clock)
      AND (queue, type) NOT IN (SELECT queue, type FROM input)
    FOR UPDATE SKIP LOCKED
  ))
)
INSERT INTO holdfast.retention_owner AS owner
  (namespace_id, queue, type, cancelled_ms, is_cancelled_set, dead_ms, expires_at)
SELECT :ns, queue, type, cancelled_ms, is_cancelled_set = 1, dead_ms, clock.now + :keep_ms
FROM clock, input
WHERE (
  SELECT (stored.cancelled_ms, stored.is_cancelled_set::integer, stored.dead_ms)
      IS NOT DISTINCT FROM (input.cancelled_ms, input.is_cancelled_set, input.dead_ms)
    AND abs(clock.now + :keep_ms - stored.expires_at) < :refresh_ms
  FROM holdfast.retention_owner AS stored
  WHERE stored.namespace_id = :ns AND stored.queue = input.queue AND stored.type = input.type
) IS NOT TRUE
-- A fixed order prevents deadlocks between concurrent calls.
ORDER BY queue, type
ON CONFLICT (namespace_id, queue, type) DO UPDATE SET
  cancelled_ms = CASE WHEN @keeps_set_age THEN owner.cancelled_ms ELSE excluded.cancelled_ms END,
  is_cancelled_set = CASE WHEN @keeps_set_age THEN owner.is_cancelled_set ELSE excluded.is_cancelled_set END,
  dead_ms = excluded.dead_ms,
  expires_at = CASE WHEN @keeps_set_age THEN owner.expires_at ELSE excluded.expires_at END

-- name: retention_owner_find
-- Returns the record for an unfinished job's queue and type, or else that for the queue's other types.
--! rows: id text
SELECT job.id, owner.*
FROM :input_rows
JOIN holdfast.job AS job ON @job_by_id(input)
CROSS JOIN LATERAL (
  SELECT cancelled_ms, is_cancelled_set::integer, dead_ms
  FROM holdfast.retention_owner
  WHERE namespace_id = :ns AND queue = job.queue AND type IN (job.type, '') AND expires_at > (SELECT @now_ms)
  ORDER BY type DESC
  LIMIT 1
) AS owner
