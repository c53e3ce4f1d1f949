-- Lists one page of schedules by id. It always returns at least one row, which carries the store's time and the
-- earliest check time (`look_at`) of any schedule as `next_at`.
--! args: after text, limit bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
SELECT
  page.id, page.revision, page.look_at, page.body, clock.now,
  --@include next_schedule_check
FROM clock
LEFT JOIN LATERAL (
  SELECT schedule.id, schedule.revision, schedule.look_at, schedule.body
  FROM holdfast.schedule AS schedule
  WHERE schedule.ns = :ns AND schedule.id > :after
  ORDER BY schedule.id
  LIMIT :limit
) AS page ON true
