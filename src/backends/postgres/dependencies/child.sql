-- Children, which are jobs that wait for other jobs, and their dependencies.
--
-- A waiting job has one `child` row, whose JSON `waits` lists its parents, and one `dependency` row per parent. A
-- parent notifies its children when it finishes. In case a notification is lost, the child also polls its parents.
-- `in_ms` is the delay until its next poll. A finished parent is pinned (exempt from retention) while children need it.
--
-- A trigger here is not a SQL trigger, but work that must follow when a job finishes (see core/trigger.ts). It is
-- stored as a child of that job. Its id starts with `~`, which sorts after all job ids.
--
-- `i` is the 1-based position of an input row. Some writes return it for each row they changed. `0 AS now` stands in
-- for the store's time where the caller does not need it. `RETURNING 1` lets the caller count the changed rows.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: child_block
-- Blocks newly inserted jobs until their parents finish. Overwrites any stale `child` row that 0.1.0 left for the id.
-- `poll_at` is the time at which the child first polls its parents.
--! rows: id text, queue text, in_ms bigint, waits json
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
blocked AS (
  INSERT INTO holdfast.child (namespace_id, id, queue, poll_at, polls, waits)
  SELECT :ns, id, queue, clock.now + in_ms, 0, waits::json
  FROM clock, unnest(:rows) AS input (id, queue, in_ms, waits)
  ON CONFLICT (id, namespace_id) DO UPDATE SET
    poll_at = excluded.poll_at,
    polls = 0,
    waits = excluded.waits
)
-- The job becomes `waiting`. A fair queue has also set `parked`, which hides a job from ordinary claims. That is undone
-- now, so that claims find the job after `child_release`. Only topic jobs, which have a `partition_queue`, stay parked.
UPDATE holdfast.job AS job
SET
  state = 'waiting',
  has_dependencies = true,
  parked = job.partition_queue IS NOT NULL,
  -- A fair queue stores byte 0x01 in place of a missing concurrency key. Restore the NULL.
  concurrency_key = nullif(job.concurrency_key, E'\x01')
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
-- An epoch of 0 means that the job was never claimed.
WHERE job.lease_epoch = 0 AND @job_by_id
RETURNING input.i, 0 AS now

-- name: child_find
-- Locks the children in input order and returns the parents they wait for. A statement that has waited for a lock
-- reads only the locked rows again, so `child` is locked too. Otherwise it would undo another parent's notification.
--! rows: id text
SELECT job.id, job.state, job.token, child.waits::text, @now_ms AS now
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
JOIN holdfast.job AS job ON @job_by_id
JOIN holdfast.child AS child ON @child_by_id
FOR UPDATE OF job, child

-- name: child_set
-- Replaces a child's `waits`, the JSON that describes the parents it waits for.
--! rows: id text, waits json
UPDATE holdfast.child AS child
SET waits = input.waits::json
FROM unnest(:rows) AS input (id, waits)
WHERE @child_by_id
RETURNING 1

-- name: child_release
-- Releases waiting children. `has_dependencies` is cleared so that the job can finish on the fast path, unless it is
-- also a parent or has a deduplication key.
--! rows: id text, delay_ms bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
deleted_children AS (
  DELETE FROM holdfast.child AS child
  USING unnest(:id) WITH ORDINALITY AS input (id, i)
  WHERE @child_by_id
)
UPDATE holdfast.job AS job
SET
  state = CASE WHEN coalesce(clock.now + input.delay_ms, job.run_at) > clock.now THEN 'scheduled' ELSE 'queued' END,
  run_at = coalesce(clock.now + input.delay_ms, job.run_at),
  updated_at = clock.now,
  has_dependencies = CASE
    WHEN job.deduplication IS NOT NULL THEN true
    ELSE (SELECT true FROM holdfast.parent AS parent WHERE @parent_by_id)
  END
FROM clock, unnest(:rows) WITH ORDINALITY AS input (id, delay_ms, i)
WHERE @unindexed(job.state) = 'waiting' AND @job_by_id
RETURNING input.i, clock.now

-- name: child_poll
-- Locks the children that are due to poll their parents. `is_waiting` is 0 for a stale row, which 0.1.0 left behind if
-- it finished the job.
--! args: limit bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
input AS MATERIALIZED (
  -- The fragment `job_by_id` needs a column `i`. Its value does not matter.
  SELECT child.id, child.waits, child.polls, 1 AS i
  FROM holdfast.child AS child
  WHERE child.namespace_id = :ns
    AND child.poll_at <= (SELECT now FROM clock)
  ORDER BY child.poll_at
  LIMIT :limit
  FOR UPDATE SKIP LOCKED
)
SELECT
  id, waits::text, polls,
  EXISTS (SELECT FROM holdfast.job AS job WHERE @unindexed(job.state) = 'waiting' AND @job_by_id)::integer AS is_waiting
FROM input

-- name: child_defer
-- Postpones a child's next poll of its parents, and increments the poll count.
--! rows: id text, in_ms bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
UPDATE holdfast.child AS child
SET poll_at = clock.now + input.in_ms, polls = child.polls + 1
FROM clock, unnest(:rows) AS input (id, in_ms)
WHERE @child_by_id
RETURNING 1

-- name: child_drop
-- Deletes a job's `child` row, which lists the parents that it waits for.
--! rows: id text
DELETE FROM holdfast.child AS child
USING unnest(:id) WITH ORDINALITY AS input (id, i)
WHERE @child_by_id
RETURNING 1

-- name: dependency_add
-- Adds a dependency between a parent and a child. `notified_version` is the version of the parent's outcome that the
-- child has been notified of, or 0 for none.
--! rows: parent text, child text, notified_version integer
INSERT INTO holdfast.dependency (namespace_id, parent, child, notified_version)
SELECT :ns, input.*
FROM unnest(:rows) AS input
ON CONFLICT DO NOTHING
RETURNING 1

-- name: dependency_count
-- Counts the children of a parent, and how many of them are triggers.
--! rows: id text
SELECT counts.*
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
CROSS JOIN LATERAL (
  SELECT count(*)::integer AS children, (count(*) FILTER (WHERE dependency.child >= '~'))::integer AS triggers
  FROM holdfast.dependency AS dependency
  WHERE @dependency_by_parent
) AS counts
ORDER BY input.i

-- name: dependency_due
-- Returns a row if a notification is pending, a child is due to poll its parents, or a pinned parent is due for a
-- retention check.
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
SELECT 1 AS due
FROM clock
WHERE EXISTS (SELECT FROM holdfast.parent WHERE namespace_id = :ns AND is_notifying)
  OR EXISTS (SELECT FROM holdfast.child WHERE namespace_id = :ns AND poll_at <= clock.now)
  OR EXISTS (SELECT FROM holdfast.parent WHERE namespace_id = :ns AND check_at <= clock.now)

-- name: dependency_list
-- Lists one page of a parent's dependencies, ordered by child id.
--! rows: id text, after text, limit bigint
SELECT page.*
FROM unnest(:rows) AS input (id, after, "limit")
CROSS JOIN LATERAL (
  SELECT dependency.parent, dependency.child
  FROM holdfast.dependency AS dependency
  WHERE dependency.child > input.after AND @dependency_by_parent
  ORDER BY dependency.child
  LIMIT input."limit"
) AS page

-- name: dependency_notified
-- Records that a child has been notified, by copying the version of the parent's outcome to the dependency.
--! rows: parent text, child text
UPDATE holdfast.dependency AS dependency
SET notified_version = parent.outcome_version
FROM unnest(:rows) AS input (id, child)
JOIN holdfast.parent AS parent ON @parent_by_id
WHERE dependency.child = input.child AND @dependency_by_parent
RETURNING 1

-- name: dependency_pending
-- Lists the children that have not been notified of a parent's latest outcome.
--! rows: id text, outcome_version integer, limit bigint
SELECT page.*
FROM unnest(:rows) AS input (id, outcome_version, "limit")
CROSS JOIN LATERAL (
  SELECT dependency.parent, dependency.child
  FROM holdfast.dependency AS dependency
  WHERE dependency.notified_version < input.outcome_version AND @dependency_by_parent
  ORDER BY dependency.child
  LIMIT input."limit"
) AS page

-- name: dependency_pending_trigger
-- Returns a row if a parent must not be deleted yet, because a trigger that reads it is not known to have run
-- (`notified_version` is 0). A `~hook/` trigger enqueues the job's `onDead` or `onCancelled` job, and a `~caller/`
-- trigger cancels its unfinished sub-jobs.
--! rows: id text
SELECT pending.*
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
CROSS JOIN LATERAL (
  SELECT dependency.parent
  FROM holdfast.dependency AS dependency
  WHERE dependency.child >= '~'
    AND dependency.notified_version = 0
    AND (dependency.child LIKE '~hook/%' OR dependency.child LIKE '~caller/%')
    AND @dependency_by_parent
  LIMIT 1
) AS pending

-- fragment: child_by_id
-- Forces one index lookup per child id (see archive_by_id).
child.namespace_id + 0 = :ns AND child.id = ANY (ARRAY[input.id])

-- fragment: dependency_by_parent
-- Matches a parent's dependency rows by index (see archive_by_id).
dependency.namespace_id + 0 = :ns AND dependency.parent = ANY (ARRAY[input.id])
