-- Lists metric buckets. If there are none, it returns one row with only the store's time.
--! args: every_ms bigint, since bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
SELECT bucket.at, bucket.lane, bucket.type, array_to_json(bucket.numbers)::text AS numbers, clock.now
FROM clock
LEFT JOIN holdfast.series AS bucket ON bucket.ns = :ns AND bucket.every_ms = :every_ms AND bucket.at >= :since
ORDER BY bucket.at, bucket.lane, bucket.type
