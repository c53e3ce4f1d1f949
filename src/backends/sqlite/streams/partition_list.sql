-- Lists a stream's partitions with their first and last offsets. `waiting` is always 0, because SQLite assigns an
-- event's offset when it is published.
SELECT stream_id, part, partition, first, last, 0 AS waiting
FROM holdfast_part
WHERE stream_id = :stream_id
ORDER BY partition
