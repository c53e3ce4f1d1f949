-- Schedules.

-- name: schedule_add
-- Inserts a schedule unless its id exists. `look_at` is the time at which the schedule must next be checked.
INSERT INTO holdfast_schedule (ns, id, revision, look_at, body)
VALUES (:ns, :id, :revision, :look_at, :body)
ON CONFLICT DO NOTHING

-- name: schedule_find
-- Reads a schedule by id. It always returns at least one row, which carries the store's time and the earliest check
-- time (`look_at`) of any schedule as `next_at`.
--@include next_schedule_check
FROM (SELECT :now AS now)
LEFT JOIN (
  SELECT id, revision, look_at, body
  FROM holdfast_schedule
  WHERE ns = :ns AND id = :id
) ON true

-- name: schedule_list
-- Lists one page of schedules by id. It always returns at least one row, which carries the store's time and the
-- earliest check time (`look_at`) of any schedule as `next_at`.
--@include next_schedule_check
FROM (SELECT :now AS now)
LEFT JOIN (
  SELECT id, revision, look_at, body
  FROM holdfast_schedule
  WHERE ns = :ns AND id > :after
  ORDER BY id
  LIMIT :limit
) ON true

-- name: schedule_due
-- Lists the schedules whose check time (`look_at`) has come. It always returns at least one row, which carries the
-- store's time and the earliest check time of any schedule (`next_at`).
--@include next_schedule_check
FROM (SELECT :now AS now)
LEFT JOIN (
  SELECT id, revision, look_at, body
  FROM holdfast_schedule
  WHERE ns = :ns AND look_at <= :now
  ORDER BY look_at
  LIMIT :limit
) ON true

-- name: schedule_lock
-- Reads a schedule's revision before a change. SQLite needs no row lock, because it allows only one write transaction
-- at a time.
SELECT id, revision
FROM holdfast_schedule
WHERE ns = :ns AND id = :id

-- name: schedule_set
-- Updates a schedule's revision, body and next check time (`look_at`).
UPDATE holdfast_schedule
SET
  revision = :revision,
  look_at = :look_at,
  body = :body
WHERE ns = :ns AND id = :id

-- name: schedule_remove
-- Deletes a schedule.
DELETE FROM holdfast_schedule
WHERE ns = :ns AND id = :id

-- fragment: next_schedule_check
-- Selects a schedule's columns and the time of the next check of any schedule (`next_at`).
SELECT
  id, revision, look_at, body, now,
  (
    SELECT look_at
    FROM holdfast_schedule
    WHERE ns = :ns AND look_at IS NOT NULL
    ORDER BY look_at
    LIMIT 1
  ) AS next_at
