-- Reads a consumer group's offsets (`place`) and leases (`holder`, `held_until`) before a change. SQLite needs no row
-- lock, because it allows only one write transaction at a time.
SELECT stream_id, name, partition, place, epoch, holder, held_until, crash_record
FROM holdfast_stream_group
WHERE stream_id = :stream_id AND name = :name
ORDER BY partition
