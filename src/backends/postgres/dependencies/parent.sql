-- Parents, which are jobs that other jobs wait for.

-- name: parent_mark
-- Marks jobs as parents, so that finishing them notifies their children. If `waits` is 0, locked jobs are skipped. This
-- avoids a deadlock with an ack that locks the same jobs in another order.
--! args: waits integer
--! rows: id text
WITH locked_jobs AS MATERIALIZED (
  SELECT job.seq
  FROM unnest(:id) WITH ORDINALITY AS input (id, i)
  JOIN holdfast.job AS job ON :waits = 0
    --@include by_id
  FOR UPDATE OF job SKIP LOCKED
),
marked AS (
  UPDATE holdfast.job AS job
  SET linked = true
  FROM unnest(:id) WITH ORDINALITY AS input (id, i)
  WHERE (:waits = 1 OR job.seq = ANY (ARRAY(SELECT seq FROM locked_jobs)))
    --@include by_id
  RETURNING job.id, input.i
),
inserted AS (
  INSERT INTO holdfast.parent (ns, id)
  SELECT :ns, id
  FROM marked
  ON CONFLICT DO NOTHING
)
SELECT i, 0 AS now
FROM marked

-- name: parent_add
-- Registers jobs as parents. Their enqueue has already set `linked`, so this needs no privilege to update jobs.
--! rows: id text
INSERT INTO holdfast.parent (ns, id)
SELECT :ns, id
FROM unnest(:id) AS input (id)
ON CONFLICT DO NOTHING
RETURNING 1

-- name: parent_find
-- Locks unfinished jobs whose outcome affects other jobs, because they have dependencies or a deduplication key, or are
-- replays. `token` makes the runner sort the rows into lock order.
--! rows: id text, token text
SELECT
  job.id, job.replay_of, job.lane, job.type, job.deduplication,
  EXISTS (
    SELECT FROM holdfast.parent AS parent
    WHERE true
      --@include parent_by_id
  )::integer AS is_parent
FROM unnest(:rows) WITH ORDINALITY AS input (id, token, i)
JOIN holdfast.job AS job ON (job.linked OR job.replay_of IS NOT NULL)
  --@include by_id
FOR UPDATE OF job

-- name: parent_states
-- Returns the state of parent jobs. `is_noted` is 1 if an unfinished job is registered as a parent, or if a finished
-- job's outcome is recorded in `parent`. `made_good_by` is the replay that resolved a failed job.
--! rows: id text
SELECT
  parent_job.id, parent_job.state, parent_job.replay_of, parent_job.made_good_by,
  (CASE WHEN parent_job.is_live THEN parent.id ELSE parent.state END IS NOT NULL)::integer AS is_noted
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
CROSS JOIN LATERAL (
  SELECT job.id, coalesce(batch_state, job.state) AS state, job.replay_of, NULL AS made_good_by, true AS is_live
  FROM holdfast.job AS job
  --@include batch_lease_of_job
  WHERE true
    --@include by_id
  UNION ALL
  SELECT archive.id, archive.state, archive.replay_of, archive.made_good_by, false
  FROM holdfast.archive AS archive
  WHERE true
    --@include record_by_id
  LIMIT 1
) AS parent_job
LEFT JOIN LATERAL (
  SELECT parent.id, parent.state
  FROM holdfast.parent AS parent
  WHERE true
    --@include parent_by_id
  LIMIT 1
) AS parent ON true

-- name: parent_finish
-- Records a finished parent's outcome as version 1 (`news`), and whether it has children to notify (`telling`). It also
-- stores when the job and its output would expire, and the time of the first retention check (`look_at`).
--! rows: id text, queue text, state text, keep_ms bigint, keep_output_ms bigint, leave_ms bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
INSERT INTO holdfast.parent (ns, id, lane, state, seq, news, telling, ended_at, keep_until, output_until, look_at)
SELECT
  :ns, input.id, input.lane, input.state,
  (
    SELECT archive.seq
    FROM holdfast.archive AS archive
    WHERE true
      --@include record_by_id
  ),
  1,
  EXISTS (
    SELECT FROM holdfast.link AS link
    WHERE true
      --@include dependencies_of
  ),
  now, now + input.keep_ms, now + input.keep_output_ms, now + input.leave_ms
FROM clock, unnest(:rows) AS input (id, lane, state, keep_ms, keep_output_ms, leave_ms)
ON CONFLICT (id, ns) DO UPDATE SET
  lane = excluded.lane,
  state = excluded.state,
  seq = excluded.seq,
  news = excluded.news,
  telling = excluded.telling,
  ended_at = excluded.ended_at,
  keep_until = excluded.keep_until,
  output_until = excluded.output_until,
  look_at = excluded.look_at
RETURNING 1

-- name: parent_resolve
-- Records the completed replay that resolved a failed parent (`made_good_by`). The version of the parent's outcome
-- (`news`) becomes 2 and its pending flag (`telling`) is set, so that its children are notified again. `|| ''` stops
-- the planner from scanning the index of all unsuccessful jobs.
--! rows: id text, by text
WITH resolved AS (
  UPDATE holdfast.archive AS archive
  SET made_good_by = input.by
  FROM unnest(:rows) AS input (id, by)
  WHERE archive.state || '' <> 'completed'
    --@include record_by_id
)
UPDATE holdfast.parent AS parent
SET
  news = 2,
  telling = EXISTS (
    SELECT FROM holdfast.link AS link
    WHERE true
      --@include dependencies_of
  )
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
WHERE parent.state <> 'completed'
  AND parent.news = 1
  --@include parent_by_id
RETURNING 1

-- name: parent_list_pending
-- Lists the finished parents that still have children to notify (`telling`). `news` is the version of the outcome: 1
-- when the parent finished, and 2 after a replay resolved it.
--! args: limit bigint
SELECT id, state, news
FROM holdfast.parent
WHERE ns = :ns AND telling
ORDER BY id
LIMIT :limit

-- name: parent_notified
-- Clears a parent's pending flag (`telling`) if every child has been notified of its latest outcome, that is, if no
-- dependency's `told` is below the parent's `news`. The cast stops the planner from scanning the index of all pending
-- parents.
--! rows: id text
UPDATE holdfast.parent AS parent
SET telling = false
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
WHERE parent.telling::integer = 1
  AND (
    SELECT link.told
    FROM holdfast.link AS link
    WHERE link.told < parent.news
      --@include dependencies_of
    LIMIT 1
  ) IS NULL
  --@include parent_by_id
RETURNING 1

-- name: parent_pin
-- Pins the archive record of an already finished parent, so that retention and partition drops skip it. It may have
-- children to notify, because 0.1.0 finished jobs without notifying any. `news` is the version of the outcome (2 if a
-- replay resolved it), and `telling` marks pending notifications.
--! rows: id text
WITH before_pin AS MATERIALIZED (
  SELECT archive.*, input.i
  FROM unnest(:id) WITH ORDINALITY AS input (id, i)
  JOIN holdfast.archive AS archive ON true
    --@include record_by_id
),
pinned AS (
  UPDATE holdfast.archive AS archive
  SET
    keep_until = NULL,
    output_until = NULL,
    -- Move the record out of its daily partition: to `archive_undated` (-1) if that exists, or else to day 0.
    expiry_day = CASE WHEN to_regclass('holdfast.archive_undated') IS NULL THEN 0 ELSE -1 END
  FROM before_pin AS input
  WHERE true
    --@include record_by_id
  RETURNING archive.id
)
INSERT INTO holdfast.parent (ns, id, lane, state, seq, news, telling, ended_at, keep_until, output_until, look_at)
SELECT
  :ns, input.id, input.lane, input.state, input.seq,
  1 + (input.made_good_by IS NOT NULL)::integer,
  EXISTS (
    SELECT FROM holdfast.link AS link
    WHERE link.told = 0
      --@include dependencies_of
  ),
  input.finished_at, input.keep_until, input.output_until, least(input.keep_until, input.output_until)
FROM before_pin AS input
ON CONFLICT (id, ns) DO UPDATE SET
  lane = excluded.lane,
  state = excluded.state,
  seq = excluded.seq,
  news = excluded.news,
  telling = excluded.telling,
  ended_at = excluded.ended_at,
  keep_until = excluded.keep_until,
  output_until = excluded.output_until,
  look_at = excluded.look_at
-- If another session pinned the record first, its retention times are already cleared and must not be copied.
WHERE parent.state IS NULL
RETURNING 1

-- name: parent_expiring
-- Lists the pinned parents (finished jobs that are retained for their children) that are due for a retention check
-- (`look_at`). `looks` counts the checks so far.
--! args: limit bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
SELECT id, looks, (SELECT now FROM clock) - ended_at AS ended_ago_ms
FROM holdfast.parent
WHERE ns = :ns
  AND look_at <= (SELECT now FROM clock)
ORDER BY look_at
LIMIT :limit
FOR UPDATE SKIP LOCKED

-- name: parent_defer
-- Postpones the next retention check (`look_at`) of a pinned parent, which is a finished job that is retained for its
-- children. It also increments the check count (`looks`).
--! rows: id text, in_ms bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
UPDATE holdfast.parent AS parent
SET look_at = clock.now + input.in_ms, looks = parent.looks + 1
FROM clock, unnest(:rows) AS input (id, in_ms)
WHERE true
  --@include parent_by_id
RETURNING 1

-- name: parent_forget
-- Deletes a parent's dependency rows and restores normal retention for its archive record.
--! rows: id text
WITH deleted_parents AS (
  DELETE FROM holdfast.parent AS parent
  USING unnest(:id) WITH ORDINALITY AS input (id, i)
  WHERE true
    --@include parent_by_id
  RETURNING parent.id, parent.state, parent.keep_until, parent.output_until
),
unpinned AS (
  UPDATE holdfast.archive AS archive
  SET
    keep_until = input.keep_until,
    output_until = input.output_until
  FROM deleted_parents AS input
  WHERE input.state IS NOT NULL
    --@include record_by_id
),
deleted_dependencies AS (
  DELETE FROM holdfast.link AS link
  USING unnest(:id) WITH ORDINALITY AS input (id, i)
  WHERE true
    --@include dependencies_of
)
SELECT 1
FROM deleted_parents

-- name: parent_drop
-- Deletes the dependency rows of a parent whose job no longer exists, once all its children have been notified.
--! rows: id text
WITH deleted_parents AS (
  DELETE FROM holdfast.parent AS parent
  USING unnest(:id) WITH ORDINALITY AS input (id, i)
  WHERE NOT parent.telling
    AND (
      SELECT job.seq
      FROM holdfast.job AS job
      WHERE true
        --@include by_id
      LIMIT 1
    ) IS NULL
    AND (
      SELECT archive.seq
      FROM holdfast.archive AS archive
      WHERE true
        --@include record_by_id
      LIMIT 1
    ) IS NULL
    --@include parent_by_id
  RETURNING parent.id
),
deleted_dependencies AS (
  DELETE FROM holdfast.link AS link
  USING deleted_parents AS input
  WHERE true
    --@include dependencies_of
)
SELECT 1
FROM deleted_parents

-- fragment: parent_by_id
-- Forces one index lookup per parent id (see record_by_id).
AND parent.ns + 0 = :ns AND parent.id = ANY (ARRAY[input.id])
