-- Consumer groups. A group has one row per partition of its stream, with the last offset that it has acknowledged. One
-- consumer at a time (`holder`) leases the partition, and `epoch` is the fencing token of that lease.
-- Consumers count their crashes in `crash_record`, which the store does not interpret.

-- name: group_ack_and_renew
-- Acknowledges a consumer group's offset (`acked_offset`), renews its partition lease (`lease_ms`), or both. A NULL
-- leaves that part unchanged. The request is skipped if:
-- - the offset is beyond the partition's `last` event,
-- - it has an `epoch` or a `holder` that differs from the lease, or
-- - it has no `epoch`, and the partition is leased.
UPDATE holdfast_stream_group AS consumer_group
SET
  acked_offset = max(consumer_group.acked_offset, coalesce(:acked_offset, 0)),
  lease_expires_at = coalesce(:now + :lease_ms, consumer_group.lease_expires_at)
FROM holdfast_stream AS stream
JOIN holdfast_stream_partition AS stream_partition ON stream_partition.stream_id = stream.stream_id
WHERE stream.namespace_id = :ns
  AND stream.stream = :stream
  AND stream_partition.partition = :partition
  AND coalesce(:acked_offset, 0) <= stream_partition.last
  AND consumer_group.stream_id = stream.stream_id
  AND consumer_group.name = :name
  AND consumer_group.partition = :partition
  AND CASE
    WHEN :epoch IS NULL THEN consumer_group.holder IS NULL OR consumer_group.lease_expires_at <= :now
    ELSE consumer_group.epoch = :epoch
  END
  AND (:holder IS NULL OR consumer_group.holder = :holder)

-- name: group_drop
-- Deletes a consumer group's offsets and leases in all partitions of a stream.
DELETE FROM holdfast_stream_group
WHERE stream_id = :stream_id AND name = :name

-- name: group_find
-- Reads a consumer group by stream name, with one row per partition.
SELECT
  consumer_group.stream_id, consumer_group.name, consumer_group.partition, consumer_group.acked_offset,
  consumer_group.epoch, consumer_group.holder,
  consumer_group.lease_expires_at, consumer_group.crash_record, :now AS now
FROM holdfast_stream AS stream
JOIN holdfast_stream_group AS consumer_group ON consumer_group.stream_id = stream.stream_id
WHERE stream.namespace_id = :ns AND stream.stream = :stream AND consumer_group.name = :name
ORDER BY consumer_group.partition

-- name: group_list
-- Lists all consumer groups of a stream, with one row per partition.
SELECT stream_id, name, partition, acked_offset, epoch, holder, lease_expires_at, crash_record
FROM holdfast_stream_group
WHERE stream_id = :stream_id
ORDER BY name, partition

-- name: group_lock
-- Reads a consumer group's offsets and leases (`holder`, `lease_expires_at`) before a change. SQLite needs no row lock,
-- because it allows only one write transaction at a time.
SELECT stream_id, name, partition, acked_offset, epoch, holder, lease_expires_at, crash_record
FROM holdfast_stream_group
WHERE stream_id = :stream_id AND name = :name
ORDER BY partition

-- name: group_set
-- Stores a consumer group's state in one partition: its last acknowledged offset, the consumer that leases the
-- partition (`holder`) and the expiry of that lease.
INSERT INTO holdfast_stream_group (
  stream_id, name, partition, acked_offset, epoch, holder, lease_expires_at, crash_record
)
VALUES (:stream_id, :name, :partition, :acked_offset, :epoch, :holder, :lease_expires_at, :crash_record)
ON CONFLICT (stream_id, name, partition) DO UPDATE SET
  acked_offset = excluded.acked_offset,
  epoch = excluded.epoch,
  holder = excluded.holder,
  lease_expires_at = excluded.lease_expires_at,
  crash_record = excluded.crash_record
