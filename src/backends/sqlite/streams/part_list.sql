SELECT stream_id, part, partition, first, last, 0 AS waiting FROM holdfast_part WHERE stream_id = :stream_id ORDER BY partition
