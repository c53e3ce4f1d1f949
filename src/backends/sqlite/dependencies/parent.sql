-- Parents, which are jobs that other jobs wait for.

-- name: parent_mark
-- Marks a live job as a parent, so that finishing it also notifies its children.
INSERT INTO holdfast_parent (ns, id)
SELECT ns, id
FROM holdfast_job
WHERE ns = :ns AND id = :id
ON CONFLICT DO NOTHING;

UPDATE holdfast_job
SET linked = 1
WHERE ns = :ns AND id = :id

-- name: parent_add
-- Registers a job as a parent in the transaction that enqueues it.
INSERT INTO holdfast_parent (ns, id)
VALUES (:ns, :id)
ON CONFLICT DO NOTHING;

UPDATE holdfast_job
SET linked = 1
WHERE ns = :ns AND id = :id

-- name: parent_find
-- Finds a live job whose outcome affects other jobs: a job with dependencies or a deduplication key, or a replay.
SELECT
  id, replay_of, lane, type, deduplication,
  EXISTS (
    SELECT 1
    FROM holdfast_parent AS parent
    WHERE parent.ns = :ns AND parent.id = :id
  ) AS is_parent
FROM holdfast_job
WHERE ns = :ns
  AND id = :id
  AND (linked = 1 OR replay_of IS NOT NULL)

-- name: parent_states
-- Returns the status of a parent. `is_noted` is 1 if the live job or its archived record is registered as a parent.
-- `made_good_by` is the replay that resolved a failed job.
SELECT job.id, job.state, job.replay_of, parent.id IS NOT NULL AS is_noted, NULL AS made_good_by
FROM holdfast_job AS job
LEFT JOIN holdfast_parent AS parent ON parent.ns = :ns AND parent.id = :id
WHERE job.ns = :ns AND job.id = :id
UNION ALL
SELECT archive.id, archive.state, archive.replay_of, parent.state IS NOT NULL, archive.made_good_by
FROM holdfast_archive AS archive
LEFT JOIN holdfast_parent AS parent ON parent.ns = :ns AND parent.id = :id
WHERE archive.ns = :ns AND archive.id = :id
LIMIT 1

-- name: parent_finish
-- Records a finished parent's outcome as version 1 (`news`), and whether it has children to notify (`telling`). It also
-- stores when the job and its output would expire, and the time of the first retention check (`look_at`).
INSERT INTO holdfast_parent (ns, id, lane, state, seq, news, telling, ended_at, keep_until, output_until, look_at)
SELECT
  :ns, :id, :queue, :state,
  (
    SELECT seq
    FROM holdfast_archive AS archive
    WHERE archive.ns = :ns AND archive.id = :id
  ),
  1,
  EXISTS (
    SELECT 1
    FROM holdfast_link AS link
    WHERE link.ns = :ns AND link.parent = :id
  ),
  :now, :now + :keep_ms, :now + :keep_output_ms, :now + :leave_ms
-- Without a WHERE clause, SQLite could parse the ON of ON CONFLICT as a join condition.
WHERE true
ON CONFLICT (ns, id) DO UPDATE SET
  lane = excluded.lane,
  state = excluded.state,
  seq = excluded.seq,
  news = excluded.news,
  telling = excluded.telling,
  ended_at = excluded.ended_at,
  keep_until = excluded.keep_until,
  output_until = excluded.output_until,
  look_at = excluded.look_at

-- name: parent_resolve
-- Records the completed replay that resolved a failed parent (`made_good_by`). The version of the parent's outcome
-- (`news`) becomes 2 and its pending flag (`telling`) is set, so that its children are notified again.
UPDATE holdfast_archive
SET made_good_by = :by
WHERE ns = :ns AND id = :id AND state <> 'completed';

UPDATE holdfast_parent
SET
  news = 2,
  telling = EXISTS (
    SELECT 1
    FROM holdfast_link AS link
    WHERE link.ns = :ns AND link.parent = :id
  )
WHERE ns = :ns AND id = :id AND state <> 'completed' AND news = 1

-- name: parent_list_pending
-- Lists the finished parents that still have children to notify (`telling`). `news` is the version of the outcome: 1
-- when the parent finished, and 2 after a replay resolved it.
SELECT id, state, news
FROM holdfast_parent INDEXED BY holdfast_parent_telling
WHERE ns = :ns AND telling = 1
ORDER BY id
LIMIT :limit

-- name: parent_notified
-- Clears a parent's pending flag (`telling`) if every child has been notified of its latest outcome, that is, if no
-- dependency's `told` is below the parent's `news`.
UPDATE holdfast_parent
SET telling = 0
WHERE ns = :ns
  AND id = :id
  AND telling = 1
  AND NOT EXISTS (
    SELECT 1
    FROM holdfast_link AS link
    WHERE link.ns = :ns AND link.parent = :id AND link.told < holdfast_parent.news
  )

-- name: parent_pin
-- Pins the record of a parent that has already finished, so that retention skips it. If release 0.1.0 finished the
-- parent, its children were not notified, and their notifications become pending. `news` is the version of the outcome
-- (2 if a replay resolved it), and `telling` marks pending notifications.
INSERT INTO holdfast_parent (ns, id, lane, state, seq, news, telling, ended_at, keep_until, output_until, look_at)
SELECT
  ns, id, lane, state, seq, 1 + (made_good_by IS NOT NULL),
  EXISTS (
    SELECT 1
    FROM holdfast_link AS link
    WHERE link.ns = :ns AND link.parent = :id AND told = 0
  ),
  finished_at, keep_until, output_until,
  min(coalesce(keep_until, output_until), coalesce(output_until, keep_until))
FROM holdfast_archive
WHERE ns = :ns AND id = :id
ON CONFLICT (ns, id) DO UPDATE SET
  lane = excluded.lane,
  state = excluded.state,
  seq = excluded.seq,
  news = excluded.news,
  telling = excluded.telling,
  ended_at = excluded.ended_at,
  keep_until = excluded.keep_until,
  output_until = excluded.output_until,
  look_at = excluded.look_at
WHERE holdfast_parent.state IS NULL;

UPDATE holdfast_archive
SET keep_until = NULL, output_until = NULL
WHERE ns = :ns AND id = :id

-- name: parent_expiring
-- Lists the pinned parents that are due for a retention check (`look_at`). `looks` counts the checks so far.
SELECT id, looks, :now - ended_at AS ended_ago_ms
FROM holdfast_parent INDEXED BY holdfast_parent_leaving
WHERE ns = :ns AND look_at <= :now
ORDER BY look_at
LIMIT :limit

-- name: parent_defer
-- Postpones the next retention check of a pinned parent (`look_at`), and increments the check count (`looks`).
UPDATE holdfast_parent
SET look_at = :now + :in_ms, looks = looks + 1
WHERE ns = :ns AND id = :id

-- name: parent_forget
-- Unpins a parent: restores its retention times and deletes its dependency rows.
UPDATE holdfast_archive
SET
  keep_until = parent.keep_until,
  output_until = parent.output_until
FROM holdfast_parent AS parent
WHERE parent.ns = :ns
  AND parent.id = :id
  AND parent.state IS NOT NULL
  AND holdfast_archive.ns = :ns
  AND holdfast_archive.id = :id;

DELETE FROM holdfast_link
WHERE ns = :ns AND parent = :id;

DELETE FROM holdfast_parent
WHERE ns = :ns AND id = :id

-- name: parent_drop
-- Deletes the dependency rows of a parent whose record is gone, once all of its children have been notified.
DELETE FROM holdfast_link
WHERE ns = :ns
  AND parent = (
    SELECT id
    FROM holdfast_parent
    WHERE ns = :ns
      AND id = :id
      AND telling = 0
      AND NOT EXISTS (
        SELECT 1
        FROM holdfast_job AS job
        WHERE job.ns = :ns AND job.id = :id
      )
      AND NOT EXISTS (
        SELECT 1
        FROM holdfast_archive AS archive
        WHERE archive.ns = :ns AND archive.id = :id
      )
  );

DELETE FROM holdfast_parent
WHERE ns = :ns
  AND id = :id
  AND telling = 0
  AND NOT EXISTS (
    SELECT 1
    FROM holdfast_job AS job
    WHERE job.ns = :ns AND job.id = :id
  )
  AND NOT EXISTS (
    SELECT 1
    FROM holdfast_archive AS archive
    WHERE archive.ns = :ns AND archive.id = :id
  )
