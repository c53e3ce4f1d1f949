-- Lists all consumer groups of a stream, with one row per partition. `place` is the last acknowledged offset, `holder`
-- is the consumer that leases the partition, and `held_until` is the expiry of that lease.
--! rows: stream_id integer
SELECT consumer_group.stream_id, consumer_group.name, partition, place, epoch, holder, held_until, crash_record
FROM unnest(:stream_id) AS input (stream_id)
CROSS JOIN LATERAL (
  SELECT stored.*
  FROM holdfast.stream_group AS stored
  WHERE stored.stream_id = input.stream_id AND stored.ns = :ns
  ORDER BY stored.name, stored.partition
) AS consumer_group
