-- Locks all schedules of a change before any is written. The id order prevents deadlocks.
--! rows: id text
SELECT schedule.id, schedule.revision
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
JOIN holdfast.schedule AS schedule ON
  --@include schedule_by_id
ORDER BY schedule.id
FOR UPDATE OF schedule
