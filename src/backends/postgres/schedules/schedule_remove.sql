-- Those that `schedule_lock` holds.
--! rows: id text
DELETE FROM holdfast.schedule AS schedule USING unnest($2::text[]) WITH ORDINALITY AS input (id, i)
WHERE
--@include schedule_by_id
