-- Reads a schedule by id. It always returns at least one row, which carries the store's time and the earliest check
-- time (`look_at`) of any schedule as `next_at`.
--! rows: id text
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
SELECT
  page.id, page.revision, page.look_at, page.body, clock.now,
  --@include next_schedule_check
FROM clock
LEFT JOIN (
  SELECT schedule.id, schedule.revision, schedule.look_at, schedule.body
  FROM unnest(:id) WITH ORDINALITY AS input (id, i)
  JOIN holdfast.schedule AS schedule ON
    --@include schedule_by_id
) AS page ON true
