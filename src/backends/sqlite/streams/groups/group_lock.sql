SELECT stream_id, name, partition, place, epoch, holder, held_until, crash_record FROM holdfast_stream_group
WHERE stream_id = :stream_id AND name = :name ORDER BY partition
