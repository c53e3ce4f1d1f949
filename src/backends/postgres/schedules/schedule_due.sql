-- Lists the schedules whose check time (`look_at`) has come. It always returns at least one row, which carries the
-- store's time and the earliest check time of any schedule (`next_at`).
--! args: limit bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
SELECT
  page.id, page.revision, page.look_at, page.body, clock.now,
  --@include next_schedule_check
FROM clock
LEFT JOIN LATERAL (
  SELECT schedule.id, schedule.revision, schedule.look_at, schedule.body
  FROM holdfast.schedule AS schedule
  WHERE schedule.ns = :ns AND schedule.look_at <= clock.now
  ORDER BY schedule.look_at
  LIMIT :limit
) AS page ON true
