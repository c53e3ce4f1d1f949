-- Acknowledges a consumer group's offset (`place`), renews its partition lease (`held_until`), or both. A request
-- without an epoch applies only to a partition that is not leased.
--! rows: stream text, name text, partition integer, epoch bigint, place bigint, holder text, lease_ms bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
wanted AS MATERIALIZED (
  SELECT input.i, input.name, input.partition, input.epoch, input.place, input.holder, input.lease_ms, part.stream_id
  FROM unnest(:rows) WITH ORDINALITY AS input (stream, name, partition, epoch, place, holder, lease_ms, i)
--@include stream_by_name
--@include part_of_stream
  WHERE coalesce(input.place, 0) <= part.last
)
UPDATE holdfast.stream_group AS grp SET
  place = greatest(grp.place, wanted.place), held_until = coalesce(clock.now + wanted.lease_ms, grp.held_until)
FROM clock, wanted
WHERE grp.stream_id = ANY (ARRAY[wanted.stream_id]) AND grp.name = wanted.name AND grp.partition = wanted.partition
  AND CASE WHEN wanted.epoch IS NULL THEN grp.holder IS NULL OR grp.held_until <= clock.now ELSE grp.epoch = wanted.epoch END
  AND (wanted.holder IS NULL OR grp.holder = wanted.holder)
RETURNING wanted.i, clock.now
