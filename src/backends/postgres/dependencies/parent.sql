-- Parents, which are jobs that other jobs (their children) wait for. A row in `parent` goes through these stages:
-- 1. Registered: the job is unfinished, and the row has only its id. Its `state` is NULL.
-- 2. Finished: `outcome_version` is 1, and `is_notifying` is set until every child has been notified. If the job failed
--    and a replay (a new job that reruns it) completes, the version becomes 2 and the children are notified again.
-- 3. Deleted: no child needs the job any more. Maintenance checks for that at `check_at`.
--
-- In stage 2 the archived job is pinned: its expiry times move to the `parent` row, so that retention skips it.
-- The table `dependency` has a row per parent and child, with the last version that the child was notified of.
--
-- `:input_rows` is the caller's batch as the table `input`: the columns of the `rows` header, and the row number `i`.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).
-- `@lookup(a, b)` means `a = b`, and makes the planner use an index on `a`.
-- `@unindexed(a)` means `a`, and keeps the planner from using an index on it.
-- `@has_no_row(table, column, condition)` means NOT EXISTS. `column` is any column that is never NULL.

-- fragment: parent_by_id(row)
@in_namespace(parent) AND @lookup(parent.id, {row}.id)

-- fragment: has_children(row)
EXISTS (SELECT FROM holdfast.dependency AS dependency WHERE @dependency_by_parent({row}))

-- fragment: overwrite_parent
-- Stores the outcome in the existing row of a job that was registered as a parent before it finished.
ON CONFLICT (id, namespace_id) DO UPDATE SET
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
-- Marks jobs as parents, so that finishing them notifies their children. Returns the rows that it marked.
-- - `waits` = 0 skips jobs that another session has locked. Waiting could deadlock with a worker that finishes them.
-- - `waits` = 1 waits for the lock, and leaves `locked_without_wait` empty. The caller then holds no other lock.
--! args: waits integer
--! rows: id text
WITH locked_without_wait AS MATERIALIZED (
  SELECT job.seq
  FROM :input_rows
  JOIN holdfast.job AS job ON :waits = 0 AND @job_by_id(input)
  FOR UPDATE OF job SKIP LOCKED
),
marked AS (
  UPDATE holdfast.job AS job
  SET has_dependencies = true
  FROM :input_rows
  WHERE (:waits = 1 OR job.seq = ANY (ARRAY(SELECT seq FROM locked_without_wait))) AND @job_by_id(input)
  RETURNING job.id, input.i
),
inserted AS (
  INSERT INTO holdfast.parent (namespace_id, id)
  SELECT :ns, id
  FROM marked
  ON CONFLICT DO NOTHING
)
SELECT i
FROM marked

-- name: parent_add
-- Registers jobs as parents. Their enqueue has already set `has_dependencies`, so this needs no privilege to update
-- jobs.
--! rows: id text
INSERT INTO holdfast.parent (namespace_id, id)
SELECT :ns, id
FROM :input_rows
ON CONFLICT DO NOTHING

-- name: parent_find
-- Locks and returns each job that is about to finish, if it needs further work:
-- - `has_dependencies`: it is a parent or a child, or has a deduplication or sequence key.
-- - `replay_of`: it may resolve the failed job that it reruns.
-- - `signals`: it was sent signals.
-- - `has_effects`: the caller has further writes, such as an entity's state, to commit with the completion.
-- Only the client uses `token`: it sorts rows that have one, which prevents deadlocks (see `lock-order.ts`).
--! rows: id text, token text, has_effects integer
SELECT
  job.id, job.replay_of, job.queue, job.type, job.deduplication, job.sequence, job.signals,
  EXISTS (SELECT FROM holdfast.parent AS parent WHERE @parent_by_id(input))::integer AS is_parent
FROM :input_rows
JOIN holdfast.job AS job
  ON (job.has_dependencies OR job.replay_of IS NOT NULL OR job.signals IS NOT NULL OR input.has_effects = 1)
  AND @job_by_id(input)
FOR UPDATE OF job

-- name: parent_states
-- Returns the state of a parent job, whether unfinished or archived. `is_registered` is 1 if its `parent` row is up to
-- date: it exists, and has the outcome if the job has finished. `resolved_by` is the replay that resolved a failed job.
--! rows: id text
SELECT
  parent_job.id, parent_job.state, parent_job.replay_of, parent_job.resolved_by,
  (CASE
    WHEN parent_job.is_unfinished THEN parent.id IS NOT NULL
    ELSE parent.state IS NOT NULL
  END)::integer AS is_registered
FROM :input_rows
CROSS JOIN LATERAL (
  SELECT job.id, job.state, job.replay_of, NULL AS resolved_by, true AS is_unfinished
  FROM holdfast.job AS job
  WHERE @job_by_id(input)
  UNION ALL
  SELECT archive.id, archive.state, archive.replay_of, archive.resolved_by, false AS is_unfinished
  FROM holdfast.archive AS archive
  WHERE @archive_by_id(input)
  LIMIT 1
) AS parent_job
LEFT JOIN LATERAL (
  SELECT parent.id, parent.state
  FROM holdfast.parent AS parent
  WHERE @parent_by_id(input)
  LIMIT 1
) AS parent ON true

-- name: parent_finish
-- Records a finished parent's outcome as version 1, and whether it has children to notify. It also stores when the job
-- and its output would expire, and the time of the first retention check.
--! rows: id text, queue text, state text, keep_ms bigint, keep_output_ms bigint, check_in_ms bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
INSERT INTO holdfast.parent (
  namespace_id, id, queue, state, seq, outcome_version, is_notifying, finished_at, keep_until, output_until, check_at
)
SELECT
  :ns, input.id, input.queue, input.state,
  (SELECT archive.seq FROM holdfast.archive AS archive WHERE @archive_by_id(input)) AS seq,
  1 AS outcome_version,
  @has_children(input) AS is_notifying,
  now AS finished_at,
  now + input.keep_ms AS keep_until,
  now + input.keep_output_ms AS output_until,
  now + input.check_in_ms AS check_at
FROM clock, :input_rows
--@include overwrite_parent

-- name: parent_resolve
-- Records the completed replay (`by`) that resolved a failed parent. `outcome_version` becomes 2, so the parent's
-- children are notified again.
--! rows: id text, by text
WITH resolved AS (
  UPDATE holdfast.archive AS archive
  SET resolved_by = input.by
  FROM :input_rows
  WHERE @unindexed(archive.state) <> 'completed' AND @archive_by_id(input)
)
UPDATE holdfast.parent AS parent
SET
  outcome_version = 2,
  is_notifying = @has_children(input)
FROM :input_rows
WHERE parent.state <> 'completed'
  AND parent.outcome_version = 1
  AND @parent_by_id(input)

-- name: parent_list_pending
-- Lists the finished parents that still have children to notify.
--! args: limit bigint
SELECT id, state, outcome_version
FROM holdfast.parent
WHERE namespace_id = :ns AND is_notifying
ORDER BY id
LIMIT :limit

-- name: parent_notified
-- Clears `is_notifying` if every child has been notified of the parent's latest outcome. The cast to integer stops the
-- planner from scanning the index of all notifying parents.
--! rows: id text
UPDATE holdfast.parent AS parent
SET is_notifying = false
FROM :input_rows
WHERE parent.is_notifying::integer = 1
  -- Unlike NOT EXISTS, this cannot become a join that scans the whole table.
  AND (
    SELECT dependency.notified_version
    FROM holdfast.dependency AS dependency
    WHERE notified_version < parent.outcome_version AND @dependency_by_parent(input)
    LIMIT 1
  ) IS NULL
  AND @parent_by_id(input)

-- name: parent_pin
-- Moves a job to stage 2 if it gets a child after it has finished. A stored job can
-- already have children that were never notified (version 0), so `is_notifying` is set for them.
--! rows: id text
WITH before_pin AS MATERIALIZED (
  SELECT archive.*, input.i
  FROM :input_rows
  JOIN holdfast.archive AS archive ON @archive_by_id(input)
),
pinned AS (
  UPDATE holdfast.archive AS archive
  SET
    keep_until = NULL,
    output_until = NULL,
    -- Moves the job out of its daily partition, which retention drops as a whole.
    expiry_day = @no_expiry_day
  FROM before_pin
  WHERE @archive_by_id(before_pin)
  RETURNING archive.id
)
INSERT INTO holdfast.parent (
  namespace_id, id, queue, state, seq, outcome_version, is_notifying, finished_at, keep_until, output_until, check_at
)
SELECT
  :ns, before_pin.id, before_pin.queue, before_pin.state, before_pin.seq,
  CASE WHEN before_pin.resolved_by IS NULL THEN 1 ELSE 2 END AS outcome_version,
  EXISTS (
    SELECT FROM holdfast.dependency AS dependency
    WHERE dependency.notified_version = 0 AND @dependency_by_parent(before_pin)
  ) AS is_notifying,
  before_pin.finished_at, before_pin.keep_until, before_pin.output_until,
  least(before_pin.keep_until, before_pin.output_until) AS check_at
FROM before_pin
--@include overwrite_parent
-- If another session pinned the record first, its retention times are already cleared and must not be copied.
WHERE parent.state IS NULL

-- name: parent_expire
-- Ends the retention period of pinned parents, and makes their retention check due.
--! rows: id text
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
UPDATE holdfast.parent AS parent
SET keep_until = clock.now, check_at = clock.now
FROM clock, :input_rows
WHERE parent.finished_at IS NOT NULL
  AND (parent.keep_until IS NULL OR parent.keep_until > clock.now)
  AND @parent_by_id(input)

-- name: parent_expiring
-- Lists the pinned parents that are due for a retention check.
--! args: limit bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
SELECT id, checks, (SELECT now FROM clock) - finished_at AS finished_ago_ms
FROM holdfast.parent
WHERE namespace_id = :ns
  AND check_at <= (SELECT now FROM clock)
ORDER BY check_at
LIMIT :limit
FOR UPDATE SKIP LOCKED

-- name: parent_defer
-- Postpones the next retention check of a pinned parent by `in_ms`, and counts the check.
--! rows: id text, in_ms bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
UPDATE holdfast.parent AS parent
SET check_at = clock.now + input.in_ms, checks = parent.checks + 1
FROM clock, :input_rows
WHERE @parent_by_id(input)

-- name: parent_unpin
-- Stage 3: deletes a job's `parent` and `dependency` rows. If the job was pinned, it gets its expiry times back.
--! rows: id text
WITH deleted_parents AS (
  DELETE FROM holdfast.parent AS parent
  USING :input_rows
  WHERE @parent_by_id(input)
  RETURNING parent.id, parent.state, parent.keep_until, parent.output_until
),
unpinned AS (
  UPDATE holdfast.archive AS archive
  SET
    keep_until = deleted_parents.keep_until,
    output_until = deleted_parents.output_until
  FROM deleted_parents
  WHERE deleted_parents.state IS NOT NULL AND @archive_by_id(deleted_parents)
),
deleted_dependencies AS (
  DELETE FROM holdfast.dependency AS dependency
  USING :input_rows
  WHERE @dependency_by_parent(input)
)
SELECT 1
FROM deleted_parents

-- name: parent_drop
-- Deletes the dependency rows of a parent whose job no longer exists, once all its children have been notified.
--! rows: id text
WITH deleted_parents AS (
  DELETE FROM holdfast.parent AS parent
  USING :input_rows
  WHERE NOT parent.is_notifying
    AND @has_no_row(job, seq, @job_by_id(input))
    AND @has_no_row(archive, seq, @archive_by_id(input))
    AND @parent_by_id(input)
  RETURNING parent.id
),
deleted_dependencies AS (
  DELETE FROM holdfast.dependency AS dependency
  USING deleted_parents
  WHERE @dependency_by_parent(deleted_parents)
)
SELECT 1
FROM deleted_parents
