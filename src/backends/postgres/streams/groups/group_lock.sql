-- Locks a consumer group, which blocks its acknowledgements until the transaction ends.
--! rows: stream_id integer, name text
SELECT consumer_group.stream_id, consumer_group.name, partition, place, epoch, holder, held_until, crash_record
FROM unnest(:rows) AS input (stream_id, name)
CROSS JOIN LATERAL (
  SELECT stored.*
  FROM holdfast.stream_group AS stored
  WHERE stored.stream_id = input.stream_id AND stored.name = input.name AND stored.ns = :ns
  ORDER BY stored.partition
  FOR NO KEY UPDATE
) AS consumer_group
