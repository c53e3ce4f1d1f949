-- Reads a consumer group by stream name, with one row per partition. `place` is the last acknowledged offset, `holder`
-- is the consumer that leases the partition, and `held_until` is the expiry of that lease.
SELECT place.stream_id, place.name, place.partition, place.place, place.epoch, place.holder, place.held_until, place.crash_record, :now AS now
FROM holdfast_stream AS stream JOIN holdfast_stream_group AS place ON place.stream_id = stream.stream_id
WHERE stream.ns = :ns AND stream.stream = :stream AND place.name = :name ORDER BY place.partition
