-- Worker heartbeats, and the metrics that they carry.
--
-- A worker expires `forget_ms` after its last heartbeat. A `series` row is a bucket: the counters (`numbers`) of one
-- queue and job type for the `every_ms` milliseconds that start at `at`.
--
-- A statement with a `when` header runs only if the listed parameters are neither NULL nor 0.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- fragment: membership
-- Builds `MemberChanges` (see protocol/worker-messages.ts) as JSON.
json_object(
  'nowMs', :now,
  'changes', json((
    SELECT json_group_array(json_array(id, CASE WHEN expires_at > :now THEN record END))
    FROM holdfast_member
    WHERE namespace_id = :ns
      AND CASE WHEN expires_at > :now THEN changed_at WHEN :since > 0 THEN expires_at END >= :since
  )),
  'counts', json((
    SELECT json_object(
      'members', (SELECT count(*) FROM holdfast_member WHERE namespace_id = :ns AND expires_at > :now),
      'recent', count(*) FILTER (WHERE heartbeat_at > :now - :silent_ms),
      'live', count(*) FILTER (WHERE heartbeat_at > :now - :live_ms),
      'listed', count(*) FILTER (WHERE heartbeat_at > :now - :listed_ms)
    )
    FROM holdfast_worker
    WHERE namespace_id = :ns
  ))
)

-- name: worker_members
-- Returns the changes to the membership, and the number of workers.
SELECT @membership AS membership

-- name: worker_heartbeat
-- Records a heartbeat and deletes expired workers. `abs` also expires heartbeats from the far future, which remain
-- after the clock was set back. Returns the store's time, and when a recurring job's schedule must next be checked.
-- With a `member` record, it also updates the worker's membership and locks. It returns the earlier membership.
--! when: member
DELETE FROM holdfast_task_lock
WHERE namespace_id = :ns
  AND (
    expires_at - :now NOT BETWEEN 1 AND 2 * :lock_ms
    OR (holder = :id AND name IN (SELECT value FROM json_each(:unlocks)))
  );

INSERT INTO holdfast_task_lock (namespace_id, name, holder, expires_at)
SELECT :ns, value, :id, :now + :lock_ms
FROM json_each(:locks)
-- SQLite needs a WHERE to parse the ON CONFLICT.
WHERE true
ON CONFLICT (namespace_id, name) DO UPDATE SET expires_at = excluded.expires_at WHERE holder = excluded.holder;

SELECT
  :now AS now,
  @next_schedule_check AS next_at,
  @membership AS membership,
  (
    SELECT json_group_array(name)
    FROM holdfast_task_lock
    WHERE namespace_id = :ns AND holder = :id AND name IN (SELECT value FROM json_each(:locks))
  ) AS locks;

DELETE FROM holdfast_member
WHERE namespace_id = :ns AND expires_at NOT BETWEEN :now - :forget_ms AND :now + 2 * :silent_ms;

--! when: member
INSERT INTO holdfast_member (namespace_id, id, changed_at, expires_at, record)
VALUES (:ns, :id, :now, :now + :silent_ms, :member)
ON CONFLICT (namespace_id, id) DO UPDATE SET
  changed_at = CASE WHEN record = excluded.record AND expires_at > :now THEN min(changed_at, :now) ELSE :now END,
  expires_at = excluded.expires_at,
  record = excluded.record;

DELETE FROM holdfast_worker
WHERE namespace_id = :ns AND abs(:now - heartbeat_at) > :forget_ms;

INSERT INTO holdfast_worker (namespace_id, id, heartbeat_at, info)
VALUES (:ns, :id, :now, :info)
ON CONFLICT (namespace_id, id) DO UPDATE SET
  heartbeat_at = excluded.heartbeat_at,
  info = excluded.info

-- name: worker_connections (SQLite only)
-- Records a worker's connection, and counts the connections that have live workers. A row without `connection_id`
-- counts as one connection.
UPDATE holdfast_worker SET connection_id = :connection_id
WHERE namespace_id = :ns AND id = :id AND connection_id IS NOT :connection_id;

SELECT count(DISTINCT coalesce(connection_id, id)) AS count
FROM holdfast_worker
WHERE namespace_id = :ns AND heartbeat_at > :now - :live_ms

-- name: worker_list
-- Lists the workers with a recent heartbeat, latest first. If there are none, it returns one row with only the store's
-- time.
SELECT id, info, heartbeat_at, now
FROM (SELECT :now AS now)
LEFT JOIN (
  SELECT id, info, heartbeat_at
  FROM holdfast_worker
  WHERE namespace_id = :ns AND heartbeat_at >= :now - :forget_ms
    AND (:ids IS NULL OR id IN (SELECT value FROM json_each(:ids)))
  ORDER BY heartbeat_at DESC
  LIMIT :limit
) ON true

-- name: worker_remove
-- Deletes the heartbeat and the locks of a worker that has stopped, and ends its membership.
UPDATE holdfast_member SET expires_at = :now
WHERE namespace_id = :ns AND id = :id;

DELETE FROM holdfast_task_lock
WHERE namespace_id = :ns AND holder = :id;

DELETE FROM holdfast_worker
WHERE namespace_id = :ns AND id = :id

-- name: series_add
-- Adds metrics to the current bucket. `numbers` is a JSON array, which is added to the stored one element by element.
-- It also deletes the buckets older than `keep_ms`, which the caller sets on only one row per bucket size.
--! when: keep_ms
DELETE FROM holdfast_series
WHERE namespace_id = :ns
  AND every_ms = :every_ms
  AND (at, queue, type) IN (
    SELECT at, queue, type
    FROM holdfast_series
    WHERE namespace_id = :ns AND every_ms = :every_ms AND at < :now - :keep_ms
    ORDER BY at
    -- The limit exceeds what one heartbeat adds, so that expired buckets do not accumulate.
    LIMIT 1000
  );

INSERT INTO holdfast_series AS series (namespace_id, every_ms, at, queue, type, numbers)
VALUES (:ns, :every_ms, :now - :now % :every_ms, :queue, :type, :numbers)
ON CONFLICT (namespace_id, every_ms, at, queue, type) DO UPDATE SET numbers = (
  SELECT json_group_array(total)
  FROM (
    -- `key` is the index in the array.
    SELECT sum(value) AS total
    FROM (
      SELECT key, value
      FROM json_each(series.numbers)
      UNION ALL
      SELECT key, value
      FROM json_each(excluded.numbers)
    )
    GROUP BY key
    ORDER BY key
  )
)

-- name: series_list
-- Lists the metric buckets of one resolution (`every_ms`), starting at `since`. The LEFT JOIN returns one row with the
-- store's time even if there are no buckets.
SELECT at, queue, type, numbers, now
FROM (SELECT :now AS now)
LEFT JOIN (
  SELECT at, queue, type, numbers
  FROM holdfast_series
  WHERE namespace_id = :ns AND every_ms = :every_ms AND at >= :since
  ORDER BY at, queue, type
) ON true
