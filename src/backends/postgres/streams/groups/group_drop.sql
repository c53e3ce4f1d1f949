-- Deletes a consumer group's offsets and leases in all partitions of a stream.
--! rows: stream_id integer, name text
DELETE FROM holdfast.stream_group AS consumer_group
USING unnest(:rows) AS input (stream_id, name)
WHERE consumer_group.stream_id = ANY (ARRAY[input.stream_id])
  AND consumer_group.name = input.name
  AND consumer_group.ns = :ns
