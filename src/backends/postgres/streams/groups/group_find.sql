-- Reads a consumer group by stream name, with one row per partition. `place` is the last acknowledged offset, `holder`
-- is the consumer that leases the partition, and `held_until` is the expiry of that lease.
--! rows: stream text, name text
SELECT
  consumer_group.stream_id, consumer_group.name, partition, place, epoch, holder, held_until, crash_record,
  floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now
FROM unnest(:rows) AS input (stream, name)
--@include stream_by_name
CROSS JOIN LATERAL (
  SELECT stored.*
  FROM holdfast.stream_group AS stored
  WHERE stored.stream_id = stream.stream_id AND stored.name = input.name
  ORDER BY stored.partition
) AS consumer_group
