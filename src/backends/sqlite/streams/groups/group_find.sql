-- Reads a consumer group by stream name, with one row per partition. `place` is the last acknowledged offset, `holder`
-- is the consumer that leases the partition, and `held_until` is the expiry of that lease.
SELECT
  group_row.stream_id, group_row.name, group_row.partition, group_row.place, group_row.epoch, group_row.holder,
  group_row.held_until, group_row.crash_record, :now AS now
FROM holdfast_stream AS stream
JOIN holdfast_stream_group AS group_row ON group_row.stream_id = stream.stream_id
WHERE stream.ns = :ns AND stream.stream = :stream AND group_row.name = :name
ORDER BY group_row.partition
