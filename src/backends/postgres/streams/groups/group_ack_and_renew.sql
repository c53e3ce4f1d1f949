-- Acknowledges a consumer group's offset (`place`), renews its partition lease (`held_until`), or both. A request
-- without an epoch applies only to a partition that is not leased.
--! rows: stream text, name text, partition integer, epoch bigint, place bigint, holder text, lease_ms bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
request AS MATERIALIZED (
  SELECT input.i, input.name, input.partition, input.epoch, input.place, input.holder, input.lease_ms, part.stream_id
  FROM unnest(:rows) WITH ORDINALITY AS input (stream, name, partition, epoch, place, holder, lease_ms, i)
  --@include stream_by_name
  --@include part_of_stream
  WHERE coalesce(input.place, 0) <= part.last
)
UPDATE holdfast.stream_group AS stored
SET
  place = greatest(stored.place, request.place),
  held_until = coalesce(clock.now + request.lease_ms, stored.held_until)
FROM clock, request
WHERE stored.stream_id = ANY (ARRAY[request.stream_id])
  AND stored.name = request.name
  AND stored.partition = request.partition
  AND CASE
    WHEN request.epoch IS NULL THEN stored.holder IS NULL OR stored.held_until <= clock.now
    ELSE stored.epoch = request.epoch
  END
  AND (request.holder IS NULL OR stored.holder = request.holder)
RETURNING request.i, clock.now
