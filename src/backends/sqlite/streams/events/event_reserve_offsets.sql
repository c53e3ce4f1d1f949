-- Reserves the next `events` offsets of a partition. Returns the partition's id (`part`) and its last offset before the
-- reservation.
UPDATE holdfast_part
SET last = last + :events
WHERE stream_id = :stream_id AND partition = :partition
RETURNING part, last - :events AS before
