-- Updates schedules that `schedule_lock` has locked.
--! rows: id text, revision text, look_at bigint, body value
UPDATE holdfast.schedule AS schedule
SET
  revision = input.revision,
  look_at = input.look_at,
  body = input.body
FROM unnest(:rows) WITH ORDINALITY AS input (id, revision, look_at, body, i)
WHERE
  --@include schedule_by_id
