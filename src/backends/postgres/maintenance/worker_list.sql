-- Lists the workers with a recent heartbeat (`beat_at`), latest first. If there are none, it returns one row with only
-- the store's time.
--! args: forget_ms bigint, limit bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
SELECT recent.id, recent.info, recent.beat_at, clock.now
FROM clock
LEFT JOIN LATERAL (
  SELECT worker.id, worker.info::text AS info, worker.beat_at
  FROM holdfast.worker AS worker
  WHERE worker.ns = :ns AND worker.beat_at >= clock.now - :forget_ms
  ORDER BY worker.beat_at DESC
  LIMIT :limit
) AS recent ON true
