-- Schedules, which enqueue recurring jobs.
--
-- The store does not interpret a schedule's `body`. `check_at` is the time at which a process must next check the
-- schedule. A writer compares `revision` first, so that only one of two concurrent changes applies.
-- The find, list and due statements always return a row, with the store's time and the earliest `check_at` (`next_at`).
-- `:input_rows` is the caller's batch as the table `input`: the columns of the `rows` header, and the row number `i`.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- fragment: schedule_by_id(row)
-- Matches the schedule `row.id` in this namespace, in a form that forces one index lookup per id.
@lookup_namespace(schedule, {row}) AND schedule.id = {row}.id

-- fragment: next_schedule_check
-- The earliest time at which any schedule must be checked, or NULL if there is none.
(
  SELECT earliest.check_at
  FROM holdfast.schedule AS earliest
  WHERE earliest.namespace_id = :ns AND earliest.check_at IS NOT NULL
  ORDER BY earliest.check_at
  LIMIT 1
)

-- name: schedule_add
-- Inserts the schedules whose ids are new. The id order prevents deadlocks between concurrent calls.
-- Returns the row number and a time for each inserted row, as other writes do. The caller ignores the time, so it is 0.
--! rows: id text, revision text, check_at bigint, body value
WITH input AS MATERIALIZED (
  SELECT *
  FROM :input_rows
),
added AS (
  INSERT INTO holdfast.schedule (namespace_id, id, revision, check_at, body)
  SELECT :ns, id, revision, check_at, body
  FROM input
  ORDER BY id
  ON CONFLICT DO NOTHING
  RETURNING id
)
SELECT input.i, 0::bigint AS now
FROM input
JOIN added ON added.id = input.id

-- name: schedule_find
-- Reads a schedule by id.
--! rows: id text
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
SELECT page.id, page.revision, page.check_at, page.body, clock.now, @next_schedule_check AS next_at
FROM clock
LEFT JOIN (
  SELECT schedule.id, schedule.revision, schedule.check_at, schedule.body
  FROM :input_rows
  JOIN holdfast.schedule AS schedule ON @schedule_by_id(input)
) AS page ON true

-- name: schedule_list
-- Lists one page of schedules, ordered by id.
--! args: after text, limit bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
SELECT page.id, page.revision, page.check_at, page.body, clock.now, @next_schedule_check AS next_at
FROM clock
LEFT JOIN LATERAL (
  SELECT schedule.id, schedule.revision, schedule.check_at, schedule.body
  FROM holdfast.schedule AS schedule
  WHERE schedule.namespace_id = :ns AND schedule.id > :after
  ORDER BY schedule.id
  LIMIT :limit
) AS page ON true

-- name: schedule_due
-- Lists the schedules whose check time has come, earliest first.
--! args: limit bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
SELECT page.id, page.revision, page.check_at, page.body, clock.now, @next_schedule_check AS next_at
FROM clock
LEFT JOIN LATERAL (
  SELECT schedule.id, schedule.revision, schedule.check_at, schedule.body
  FROM holdfast.schedule AS schedule
  WHERE schedule.namespace_id = :ns AND schedule.check_at <= clock.now
  ORDER BY schedule.check_at
  LIMIT :limit
) AS page ON true

-- name: schedule_lock
-- Locks all schedules of a change before any is written. The id order prevents deadlocks.
--! rows: id text
SELECT schedule.id, schedule.revision
FROM :input_rows
JOIN holdfast.schedule AS schedule ON @schedule_by_id(input)
ORDER BY schedule.id
FOR UPDATE OF schedule

-- name: schedule_set
-- Updates schedules that `schedule_lock` has locked.
--! rows: id text, revision text, check_at bigint, body value
UPDATE holdfast.schedule AS schedule
SET
  revision = input.revision,
  check_at = input.check_at,
  body = input.body
FROM :input_rows
WHERE @schedule_by_id(input)

-- name: schedule_remove
-- Deletes schedules that `schedule_lock` has locked.
--! rows: id text
DELETE FROM holdfast.schedule AS schedule
USING :input_rows
WHERE @schedule_by_id(input)
