-- Deletes schedules that `schedule_lock` has locked.
--! rows: id text
DELETE FROM holdfast.schedule AS schedule
USING unnest(:id) WITH ORDINALITY AS input (id, i)
WHERE
  --@include schedule_by_id
