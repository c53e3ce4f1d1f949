-- Schedules, which enqueue recurring jobs.
--
-- The store does not interpret a schedule's `body`. `check_at` is the time at which a process must next check the
-- schedule. A writer compares `revision` first, so that only one of two concurrent changes applies.
-- The find, list and due statements always return a row, with the store's time and the earliest `check_at` (`next_at`).
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- fragment: next_schedule_check
-- The earliest time at which any schedule must be checked, or NULL if there is none.
(SELECT check_at FROM holdfast_schedule WHERE namespace_id = :ns AND check_at IS NOT NULL ORDER BY check_at LIMIT 1)

-- name: schedule_add
-- Inserts a schedule unless its id exists.
INSERT INTO holdfast_schedule (namespace_id, id, revision, check_at, body)
VALUES (:ns, :id, :revision, :check_at, :body)
ON CONFLICT DO NOTHING

-- name: schedule_find
-- Reads a schedule by id.
SELECT id, revision, check_at, body, now, @next_schedule_check AS next_at
FROM (SELECT :now AS now)
LEFT JOIN (SELECT id, revision, check_at, body FROM holdfast_schedule WHERE namespace_id = :ns AND id = :id) ON true

-- name: schedule_list
-- Lists one page of schedules, ordered by id.
SELECT id, revision, check_at, body, now, @next_schedule_check AS next_at
FROM (SELECT :now AS now)
LEFT JOIN (
  SELECT id, revision, check_at, body
  FROM holdfast_schedule
  WHERE namespace_id = :ns AND id > :after
  ORDER BY id
  LIMIT :limit
) ON true

-- name: schedule_due
-- Lists the schedules whose check time has come, earliest first.
SELECT id, revision, check_at, body, now, @next_schedule_check AS next_at
FROM (SELECT :now AS now)
LEFT JOIN (
  SELECT id, revision, check_at, body
  FROM holdfast_schedule
  WHERE namespace_id = :ns AND check_at <= :now
  ORDER BY check_at
  LIMIT :limit
) ON true

-- name: schedule_lock
-- Reads a schedule's revision before a change. SQLite needs no row lock, because it allows only one write transaction
-- at a time.
SELECT id, revision
FROM holdfast_schedule
WHERE namespace_id = :ns AND id = :id

-- name: schedule_set
-- Updates a schedule's revision, body and next check time.
UPDATE holdfast_schedule
SET
  revision = :revision,
  check_at = :check_at,
  body = :body
WHERE namespace_id = :ns AND id = :id

-- name: schedule_remove
-- Deletes a schedule.
DELETE FROM holdfast_schedule
WHERE namespace_id = :ns AND id = :id
