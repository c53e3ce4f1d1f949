-- Consumer groups: the offset and lease of each partition.

-- name: group_ack_and_renew
-- Acknowledges a consumer group's offset, renews its partition lease, or both. A request without an epoch applies only
-- to a partition that is not leased.
UPDATE holdfast_stream_group AS group_row
SET
  acked_offset = max(group_row.acked_offset, coalesce(:acked_offset, 0)),
  lease_expires_at = coalesce(:now + :lease_ms, group_row.lease_expires_at)
FROM holdfast_stream AS stream
JOIN holdfast_stream_partition AS part ON part.stream_id = stream.stream_id
WHERE stream.namespace_id = :ns
  AND stream.stream = :stream
  AND part.partition = :partition
  AND coalesce(:acked_offset, 0) <= part.last
  AND group_row.stream_id = stream.stream_id
  AND group_row.name = :name
  AND group_row.partition = :partition
  AND CASE
    WHEN :epoch IS NULL THEN group_row.holder IS NULL OR group_row.lease_expires_at <= :now
    ELSE group_row.epoch = :epoch
  END
  AND (:holder IS NULL OR group_row.holder = :holder)

-- name: group_drop
-- Deletes a consumer group's offsets and leases in all partitions of a stream.
DELETE FROM holdfast_stream_group
WHERE stream_id = :stream_id AND name = :name

-- name: group_find
-- Reads a consumer group by stream name, with one row per partition.
SELECT
  group_row.stream_id, group_row.name, group_row.partition, group_row.acked_offset, group_row.epoch, group_row.holder,
  group_row.lease_expires_at, group_row.crash_record, :now AS now
FROM holdfast_stream AS stream
JOIN holdfast_stream_group AS group_row ON group_row.stream_id = stream.stream_id
WHERE stream.namespace_id = :ns AND stream.stream = :stream AND group_row.name = :name
ORDER BY group_row.partition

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

-- name: running_count_by_key
-- Counts running jobs per concurrency key from their leases. There is no separate counter, as running jobs are few.
SELECT coalesce(concurrency_key, own_key) AS key, count(*) AS jobs
FROM holdfast_job INDEXED BY holdfast_job_lease
WHERE namespace_id = :ns AND state = 'running' AND queue = :queue
GROUP BY 1
