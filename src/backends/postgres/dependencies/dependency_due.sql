-- Returns a row if a notification is pending (`telling`), a child is due to poll its parents (`ask_at`), or a pinned
-- parent is due for a retention check (`look_at`).
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
SELECT 1 AS due
FROM clock
WHERE EXISTS (SELECT FROM holdfast.parent WHERE ns = :ns AND telling)
  OR EXISTS (
    SELECT FROM holdfast.child
    WHERE ns = :ns AND ask_at <= clock.now
  )
  OR EXISTS (
    SELECT FROM holdfast.parent
    WHERE ns = :ns AND look_at <= clock.now
  )
