-- Deletes a consumer group's offsets and leases in all partitions of a stream.
DELETE FROM holdfast_stream_group
WHERE stream_id = :stream_id AND name = :name
