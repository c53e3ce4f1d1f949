-- Deletes a consumer group's offsets and leases in all partitions of a stream.
--! rows: stream_id integer, name text
DELETE FROM holdfast.stream_group AS place USING unnest(:rows) AS input (stream_id, name)
WHERE place.stream_id = ANY (ARRAY[input.stream_id]) AND place.name = input.name AND place.ns = :ns
