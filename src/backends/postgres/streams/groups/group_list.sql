-- Lists all consumer groups of a stream, with one row per partition. `place` is the last acknowledged offset, `holder`
-- is the consumer that leases the partition, and `held_until` is the expiry of that lease.
--! rows: stream_id integer
SELECT place.stream_id, place.name, place.partition, place.place, place.epoch, place.holder, place.held_until, place.crash_record
FROM unnest(:stream_id) AS input (stream_id)
CROSS JOIN LATERAL (
  SELECT own.* FROM holdfast.stream_group AS own WHERE own.stream_id = input.stream_id AND own.ns = :ns ORDER BY own.name, own.partition
) AS place
