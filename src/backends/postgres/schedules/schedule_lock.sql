-- All that a change is about, in one order, before any of it is written.
--! rows: id text
SELECT schedule.id, schedule.revision
FROM unnest($2::text[]) WITH ORDINALITY AS input (id, i) JOIN holdfast.schedule AS schedule ON
--@include schedule_by_id
ORDER BY schedule.id FOR UPDATE OF schedule
