-- Consumer groups. A group has one row per partition of its stream, with the last offset that it has acknowledged. One
-- consumer at a time (`holder`) leases the partition, and `epoch` is the fencing token of that lease.
-- Consumers count their crashes in `crash_record`, which the store does not interpret.
-- `:input_rows` is the caller's batch as the table `input`: the columns of the `rows` header, and the row number `i`.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).
-- `@lookup(a, b)` means `a = b`, and makes the planner use an index on `a`.
-- `join_stream` and `join_partition` (streams.sql) add the tables `stream` and `stream_partition` to a query.

-- fragment: group_columns
consumer_group.stream_id, consumer_group.name, partition, acked_offset, epoch, holder, lease_expires_at, crash_record

-- name: group_ack_and_renew
-- Acknowledges a consumer group's offset (`acked_offset`), renews its partition lease (`lease_ms`), or both. A NULL
-- leaves that part unchanged. The request is skipped if:
-- - the offset is beyond the partition's `last` event,
-- - it has an `epoch` or a `holder` that differs from the lease, or
-- - it has no `epoch`, and the partition is leased.
--! rows: stream text, name text, partition integer, epoch bigint, acked_offset bigint, holder text, lease_ms bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
request AS MATERIALIZED (
  SELECT
    input.i, input.name, input.partition, input.epoch, input.acked_offset, input.holder, input.lease_ms,
    stream_partition.stream_id
  FROM :input_rows
  --@include join_stream(input.stream)
  --@include join_partition(stream, input.partition)
  WHERE coalesce(input.acked_offset, 0) <= stream_partition.last
)
UPDATE holdfast.stream_group AS stored
SET
  acked_offset = greatest(stored.acked_offset, request.acked_offset),
  lease_expires_at = coalesce(clock.now + request.lease_ms, stored.lease_expires_at)
FROM clock, request
WHERE @lookup(stored.stream_id, request.stream_id)
  AND stored.name = request.name
  AND stored.partition = request.partition
  AND CASE
    WHEN request.epoch IS NULL THEN stored.holder IS NULL OR stored.lease_expires_at <= clock.now
    ELSE stored.epoch = request.epoch
  END
  AND (request.holder IS NULL OR stored.holder = request.holder)
RETURNING request.i, clock.now

-- name: group_drop
-- Deletes a consumer group's offsets and leases in all partitions of a stream.
--! rows: stream_id integer, name text
DELETE FROM holdfast.stream_group AS consumer_group
USING unnest(:rows) AS input (stream_id, name)
WHERE @lookup(consumer_group.stream_id, input.stream_id)
  AND consumer_group.name = input.name
  AND consumer_group.namespace_id = :ns

-- name: group_find
-- Reads a consumer group by stream name, with one row per partition.
--! rows: stream text, name text
SELECT @group_columns, @now_ms AS now
FROM unnest(:rows) AS input (stream, name)
--@include join_stream(input.stream)
CROSS JOIN LATERAL (
  SELECT stored.*
  FROM holdfast.stream_group AS stored
  WHERE stored.stream_id = stream.stream_id AND stored.name = input.name
  ORDER BY stored.partition
) AS consumer_group

-- name: group_list
-- Lists all consumer groups of a stream, with one row per partition.
--! rows: stream_id integer
SELECT @group_columns
FROM unnest(:stream_id) AS input (stream_id)
CROSS JOIN LATERAL (
  SELECT stored.*
  FROM holdfast.stream_group AS stored
  WHERE stored.stream_id = input.stream_id AND stored.namespace_id = :ns
  ORDER BY stored.name, stored.partition
) AS consumer_group

-- name: group_lock
-- Locks a consumer group, which blocks its acknowledgements until the transaction ends.
--! rows: stream_id integer, name text
SELECT @group_columns
FROM unnest(:rows) AS input (stream_id, name)
CROSS JOIN LATERAL (
  SELECT stored.*
  FROM holdfast.stream_group AS stored
  WHERE stored.stream_id = input.stream_id AND stored.name = input.name AND stored.namespace_id = :ns
  ORDER BY stored.partition
  FOR NO KEY UPDATE
) AS consumer_group

-- name: group_set
-- Stores a consumer group's state in one partition: its last acknowledged offset, the consumer that leases the
-- partition (`holder`) and the expiry of that lease.
--! rows: stream_id integer, name text, partition integer, acked_offset bigint, epoch bigint, holder text
--! rows: lease_expires_at bigint, crash_record text
INSERT INTO holdfast.stream_group (
  namespace_id, stream_id, name, partition, acked_offset, epoch, holder, lease_expires_at, crash_record
)
SELECT :ns, stream_id, name, partition, acked_offset, epoch, holder, lease_expires_at, crash_record
FROM unnest(:rows) AS input (stream_id, name, partition, acked_offset, epoch, holder, lease_expires_at, crash_record)
ON CONFLICT (stream_id, name, partition) DO UPDATE SET
  acked_offset = excluded.acked_offset,
  epoch = excluded.epoch,
  holder = excluded.holder,
  lease_expires_at = excluded.lease_expires_at,
  crash_record = excluded.crash_record
