-- Parents, which are jobs that other jobs (their children) wait for. A row in `parent` goes through these stages:
-- 1. Registered: the job is unfinished, and the row has only its id. Its `state` is NULL.
-- 2. Finished: `outcome_version` is 1, and `is_notifying` is set until every child has been notified. If the job failed
--    and a replay (a new job that reruns it) completes, the version becomes 2 and the children are notified again.
-- 3. Deleted: no child needs the job any more. Maintenance checks for that at `check_at`.
--
-- In stage 2 the archived job is pinned: its expiry times move to the `parent` row, so that retention skips it.
-- The table `dependency` has a row per parent and child, with the last version that the child was notified of.
--
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).
-- `--! positional` binds the parameters by position, which is faster.

-- fragment: is_dependency_on(id)
dependency.namespace_id = :ns AND dependency.parent = {id}

-- fragment: has_children(id)
EXISTS (SELECT 1 FROM holdfast_dependency AS dependency WHERE @is_dependency_on({id}))

-- fragment: is_obsolete_parent
-- Matches the `parent` row of `:id` if the job no longer exists and all its children have been notified.
namespace_id = :ns
  AND id = :id
  AND is_notifying = 0
  AND NOT EXISTS (SELECT 1 FROM holdfast_job AS job WHERE job.namespace_id = :ns AND job.id = :id)
  AND NOT EXISTS (SELECT 1 FROM holdfast_archive AS archive WHERE archive.namespace_id = :ns AND archive.id = :id)

-- fragment: overwrite_parent
-- Stores the outcome in the existing row of a job that was registered as a parent before it finished.
ON CONFLICT (namespace_id, id) DO UPDATE SET
  queue = excluded.queue,
  state = excluded.state,
  seq = excluded.seq,
  outcome_version = excluded.outcome_version,
  is_notifying = excluded.is_notifying,
  finished_at = excluded.finished_at,
  keep_until = excluded.keep_until,
  output_until = excluded.output_until,
  check_at = excluded.check_at

-- name: parent_mark
-- Marks an unfinished job as a parent, so that finishing it also notifies its children.
INSERT INTO holdfast_parent (namespace_id, id)
SELECT namespace_id, id
FROM holdfast_job
WHERE namespace_id = :ns AND id = :id
ON CONFLICT DO NOTHING;

UPDATE holdfast_job
SET has_dependencies = 1
WHERE namespace_id = :ns AND id = :id

-- name: parent_add
-- Registers a job as a parent in the transaction that enqueues it.
INSERT INTO holdfast_parent (namespace_id, id)
VALUES (:ns, :id)
ON CONFLICT DO NOTHING;

UPDATE holdfast_job
SET has_dependencies = 1
WHERE namespace_id = :ns AND id = :id

-- name: parent_find
-- Returns a job that is about to finish, if it needs further work:
-- - `has_dependencies`: it is a parent or a child, or has a deduplication or sequence key.
-- - `replay_of`: it may resolve the failed job that it reruns.
-- - `signals`: it was sent signals.
-- - `has_effects`: the caller has further writes, such as an entity's state, to commit with the completion.
--! positional
SELECT
  id, replay_of, queue, type, deduplication, sequence, signals,
  EXISTS (SELECT 1 FROM holdfast_parent AS parent WHERE parent.namespace_id = :ns AND parent.id = :id) AS is_parent
FROM holdfast_job
WHERE namespace_id = :ns
  AND id = :id
  AND (has_dependencies = 1 OR replay_of IS NOT NULL OR signals IS NOT NULL OR :has_effects)

-- name: parent_states
-- Returns the state of a parent job, whether unfinished or archived. `is_registered` is 1 if its `parent` row is up to
-- date: it exists, and has the outcome if the job has finished. `resolved_by` is the replay that resolved a failed job.
SELECT job.id, job.state, job.replay_of, parent.id IS NOT NULL AS is_registered, NULL AS resolved_by
FROM holdfast_job AS job
LEFT JOIN holdfast_parent AS parent ON parent.namespace_id = :ns AND parent.id = :id
WHERE job.namespace_id = :ns AND job.id = :id
UNION ALL
SELECT archive.id, archive.state, archive.replay_of, parent.state IS NOT NULL AS is_registered, archive.resolved_by
FROM holdfast_archive AS archive
LEFT JOIN holdfast_parent AS parent ON parent.namespace_id = :ns AND parent.id = :id
WHERE archive.namespace_id = :ns AND archive.id = :id
LIMIT 1

-- name: parent_finish
-- Records a finished parent's outcome as version 1, and whether it has children to notify. It also stores when the job
-- and its output would expire, and the time of the first retention check.
INSERT INTO holdfast_parent (
  namespace_id, id, queue, state, seq, outcome_version, is_notifying, finished_at, keep_until, output_until, check_at
)
SELECT
  :ns, :id, :queue, :state,
  (SELECT seq FROM holdfast_archive AS archive WHERE archive.namespace_id = :ns AND archive.id = :id) AS seq,
  1 AS outcome_version,
  @has_children(:id) AS is_notifying,
  :now AS finished_at,
  :now + :keep_ms AS keep_until,
  :now + :keep_output_ms AS output_until,
  :now + :check_in_ms AS check_at
-- Without a WHERE clause, SQLite could parse the ON of ON CONFLICT as a join condition.
WHERE true
--@include overwrite_parent

-- name: parent_resolve
-- Records the completed replay (`by`) that resolved a failed parent. `outcome_version` becomes 2, so the parent's
-- children are notified again.
UPDATE holdfast_archive
SET resolved_by = :by
WHERE namespace_id = :ns AND id = :id AND state <> 'completed';

UPDATE holdfast_parent
SET
  outcome_version = 2,
  is_notifying = @has_children(:id)
WHERE namespace_id = :ns AND id = :id AND state <> 'completed' AND outcome_version = 1

-- name: parent_list_pending
-- Lists the finished parents that still have children to notify.
SELECT id, state, outcome_version
FROM holdfast_parent INDEXED BY holdfast_parent_notifying
WHERE namespace_id = :ns AND is_notifying = 1
ORDER BY id
LIMIT :limit

-- name: parent_notified
-- Clears `is_notifying` if every child has been notified of the parent's latest outcome.
UPDATE holdfast_parent
SET is_notifying = 0
WHERE namespace_id = :ns
  AND id = :id
  AND is_notifying = 1
  AND NOT EXISTS (
    SELECT 1
    FROM holdfast_dependency AS dependency
    WHERE @is_dependency_on(:id) AND dependency.notified_version < holdfast_parent.outcome_version
  )

-- name: parent_pin
-- Moves a job to stage 2 if it gets a child after it has finished. A stored job can
-- already have children that were never notified (version 0), so `is_notifying` is set for them.
INSERT INTO holdfast_parent (
  namespace_id, id, queue, state, seq, outcome_version, is_notifying, finished_at, keep_until, output_until, check_at
)
SELECT
  namespace_id, id, queue, state, seq,
  iif(resolved_by IS NULL, 1, 2) AS outcome_version,
  EXISTS (
    SELECT 1
    FROM holdfast_dependency AS dependency
    WHERE @is_dependency_on(:id) AND notified_version = 0
  ) AS is_notifying,
  finished_at, keep_until, output_until,
  -- The earlier of the two times. A plain `min` would return NULL if either is NULL.
  min(coalesce(keep_until, output_until), coalesce(output_until, keep_until)) AS check_at
FROM holdfast_archive
WHERE namespace_id = :ns AND id = :id
--@include overwrite_parent
-- If the job is pinned already, its expiry times have been cleared and must not be copied.
WHERE holdfast_parent.state IS NULL;

UPDATE holdfast_archive
SET keep_until = NULL, output_until = NULL
WHERE namespace_id = :ns AND id = :id

-- name: parent_expire
-- Ends the retention period of pinned parents, and makes their retention check due.
UPDATE holdfast_parent
SET keep_until = :now, check_at = :now
WHERE namespace_id = :ns AND id = :id AND finished_at IS NOT NULL AND (keep_until IS NULL OR keep_until > :now)

-- name: parent_expiring
-- Lists the pinned parents that are due for a retention check.
SELECT id, checks, :now - finished_at AS finished_ago_ms
FROM holdfast_parent INDEXED BY holdfast_parent_check
WHERE namespace_id = :ns AND check_at <= :now
ORDER BY check_at
LIMIT :limit

-- name: parent_defer
-- Postpones the next retention check of a pinned parent by `in_ms`, and counts the check.
UPDATE holdfast_parent
SET check_at = :now + :in_ms, checks = checks + 1
WHERE namespace_id = :ns AND id = :id

-- name: parent_unpin
-- Unpins a parent: restores its retention times and deletes its dependency rows.
UPDATE holdfast_archive
SET
  keep_until = parent.keep_until,
  output_until = parent.output_until
FROM holdfast_parent AS parent
WHERE parent.namespace_id = :ns
  AND parent.id = :id
  AND parent.state IS NOT NULL
  AND holdfast_archive.namespace_id = :ns
  AND holdfast_archive.id = :id;

DELETE FROM holdfast_dependency
WHERE namespace_id = :ns AND parent = :id;

DELETE FROM holdfast_parent
WHERE namespace_id = :ns AND id = :id

-- name: parent_drop
-- Deletes the dependency rows of a parent whose record is gone, once all of its children have been notified.
DELETE FROM holdfast_dependency
WHERE namespace_id = :ns AND parent = (SELECT id FROM holdfast_parent WHERE @is_obsolete_parent);

DELETE FROM holdfast_parent
WHERE @is_obsolete_parent
