-- Lists metric buckets. If there are none, it returns one row with only the store's time.
--! args: every_ms bigint, since bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
SELECT kept.at, kept.lane, kept.type, array_to_json(kept.numbers)::text AS numbers, clock.now
FROM clock LEFT JOIN holdfast.series AS kept ON kept.ns = $1 AND kept.every_ms = $2::bigint AND kept.at >= $3::bigint
ORDER BY kept.at, kept.lane, kept.type
