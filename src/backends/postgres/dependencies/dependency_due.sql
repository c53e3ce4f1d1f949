-- Returns a row if there are children to notify, children due to poll, or parents due for a retention check.
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
SELECT 1 AS due FROM clock
WHERE EXISTS (SELECT FROM holdfast.parent WHERE ns = $1 AND telling)
  OR EXISTS (SELECT FROM holdfast.child WHERE ns = $1 AND ask_at <= clock.now)
  OR EXISTS (SELECT FROM holdfast.parent WHERE ns = $1 AND look_at <= clock.now)
