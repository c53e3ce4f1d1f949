-- Lists all consumer groups of a stream, with one row per partition. `place` is the last acknowledged offset, `holder`
-- is the consumer that leases the partition, and `held_until` is the expiry of that lease.
SELECT stream_id, name, partition, place, epoch, holder, held_until, crash_record
FROM holdfast_stream_group
WHERE stream_id = :stream_id
ORDER BY name, partition
