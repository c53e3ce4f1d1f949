-- Reads a consumer group by stream name, with one row per partition. `place` is the last acknowledged offset, `holder`
-- is the consumer that leases the partition, and `held_until` is the expiry of that lease.
--! rows: stream text, name text
SELECT place.stream_id, place.name, place.partition, place.place, place.epoch, place.holder, place.held_until, place.crash_record,
  floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now
FROM unnest(:rows) AS input (stream, name)
--@include stream_by_name
CROSS JOIN LATERAL (
  SELECT own.* FROM holdfast.stream_group AS own WHERE own.stream_id = stream.stream_id AND own.name = input.name ORDER BY own.partition
) AS place
