-- Reserves the next offsets of a partition.
UPDATE holdfast_part SET last = last + :events WHERE stream_id = :stream_id AND partition = :partition
RETURNING part, last - :events AS before
