-- The events of streams, and the receipts that make a resent publish idempotent.
--
-- `partition` is a partition's number in its stream, and `partition_id` is unique in the store. `first` and `last` are
-- the offsets of its oldest retained event and its newest event.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: event_publish (PostgreSQL only)
-- Publishes events and returns each partition's previous last offset. `nth` numbers the events of each partition from
-- 1. It writes nothing if a partition does not exist. Unless `force` is set, it also writes nothing if earlier
-- committed events still need offsets. Partitions are locked in a fixed order, and the time is read afterwards.
-- `nonce` identifies the call, and is the key of its receipt.
--! args: stream text, nonce text, force integer
--! rows: partition integer, nth integer, type text, key text, payload value, trace text
WITH input AS MATERIALIZED (
  SELECT *
  FROM unnest(:rows) AS input (partition, nth, type, key, payload, trace)
),
target AS MATERIALIZED (
  SELECT
    stream_partition.partition_id, stream_partition.partition, stream_partition.stream_id, batch.events,
    :force = 0
      AND EXISTS (
        SELECT FROM holdfast.event_waiting AS waiting
        WHERE waiting.partition_id = stream_partition.partition_id
      ) AS is_waiting
  FROM holdfast.stream AS stream
  CROSS JOIN (
    SELECT partition, max(nth) AS events
    FROM input
    GROUP BY partition
    ORDER BY partition
  ) AS batch
  CROSS JOIN LATERAL (
    SELECT stored.*
    FROM holdfast.stream_partition AS stored
    WHERE stored.stream_id = stream.stream_id AND stored.partition = batch.partition
    LIMIT 1
  ) AS stream_partition
  WHERE stream.namespace_id = :ns
    AND stream.stream = :stream
    AND stream.partitions > (SELECT max(partition) FROM input)
),
locked AS MATERIALIZED (
  SELECT stream_partition.partition_id, target.events
  FROM (SELECT * FROM target ORDER BY partition_id) AS target
  CROSS JOIN LATERAL (
    SELECT stored.partition_id
    FROM holdfast.stream_partition AS stored
    WHERE stored.partition_id = target.partition_id
    FOR NO KEY UPDATE
  ) AS stream_partition
  WHERE NOT EXISTS (SELECT FROM target WHERE is_waiting)
),
reserved AS (
  UPDATE holdfast.stream_partition AS stream_partition
  SET last = stream_partition.last + locked.events
  FROM locked
  WHERE stream_partition.partition_id = ANY (ARRAY[locked.partition_id])
  RETURNING
    stream_partition.partition_id, stream_partition.partition, stream_partition.stream_id,
    stream_partition.last - locked.events AS before,
    @now_ms AS at
),
inserted_events AS (
  INSERT INTO holdfast.event (event_offset, at, partition_id, type, key, payload, payload_bytes, trace)
  SELECT
    reserved.before + input.nth, reserved.at, reserved.partition_id, input.type, input.key,
    -- A value that starts with `\x` is hex-encoded bytes. Any other value is JSON.
    CASE WHEN left(input.payload, 2) <> E'\\x' THEN input.payload END,
    @value_if_bytes(input.payload),
    input.trace
  FROM input
  JOIN reserved ON reserved.partition = input.partition
),
inserted_receipt AS (
  INSERT INTO holdfast.publish_receipt (at, namespace_id, stream_id, nonce, first_offsets)
  SELECT max(at), :ns, stream_id, :nonce, json_agg(json_build_array(partition, before + 1))::text
  FROM reserved
  GROUP BY stream_id
)
SELECT target.partition_id, target.partition, target.is_waiting, reserved.before
FROM target
LEFT JOIN reserved ON reserved.partition_id = target.partition_id

-- name: event_assign_offsets (PostgreSQL only)
-- Assigns offsets to events published in application transactions, and returns the partitions that may have more.
-- Such events wait in `event_waiting`. Each call moves up to 5,000 per partition to `event`, with their offset.
-- Concurrent calls wait for the partition lock, and then see only the remaining events and the updated counter.
--! rows: partition_id integer
WITH locked AS MATERIALIZED (
  SELECT stream_partition.partition_id, stream_partition.last
  FROM (SELECT * FROM unnest(:partition_id) AS input (partition_id) ORDER BY partition_id) AS input
  CROSS JOIN LATERAL (
    SELECT stored.partition_id, stored.last
    FROM holdfast.stream_partition AS stored
    WHERE stored.partition_id = input.partition_id AND stored.namespace_id = :ns
    FOR NO KEY UPDATE
  ) AS stream_partition
),
waiting AS MATERIALIZED (
  SELECT locked.last, pending.*
  FROM locked
  CROSS JOIN LATERAL (
    SELECT waiting.*
    FROM holdfast.event_waiting AS waiting
    WHERE waiting.partition_id = locked.partition_id
    ORDER BY waiting.seq
    LIMIT 5000
    FOR UPDATE
  ) AS pending
),
numbered AS MATERIALIZED (
  SELECT waiting.*, row_number() OVER (PARTITION BY partition_id ORDER BY seq) AS nth
  FROM waiting
),
counts AS MATERIALIZED (SELECT partition_id, max(nth) AS events FROM numbered GROUP BY partition_id),
deleted AS (
  DELETE FROM holdfast.event_waiting AS waiting
  USING numbered
  WHERE waiting.partition_id = ANY (ARRAY[numbered.partition_id]) AND waiting.seq = numbered.seq
),
added AS (
  INSERT INTO holdfast.event (event_offset, at, partition_id, type, key, payload, payload_bytes, trace)
  SELECT last + nth, at, partition_id, type, key, payload, payload_bytes, trace
  FROM numbered
),
advanced_counters AS (
  UPDATE holdfast.stream_partition AS stream_partition
  SET last = stream_partition.last + counts.events
  FROM counts
  WHERE stream_partition.partition_id = ANY (ARRAY[counts.partition_id])
)
SELECT partition_id
FROM counts
WHERE events = 5000

-- name: event_write
-- Publishes inside the application's transaction without locking the stream. The events get their offsets later.
-- `hash` selects the partition. `placed` is the JSON array `[partition, null]`, where null stands for the offset.
--! args: stream text
--! rows: hash bigint, type text, key text, payload value, trace text
SELECT holdfast.event_publish_tx(:ns, :stream, :hash, :type, :key, :payload, :trace) AS placed

-- name: event_list
-- Reads events. Each read starts with a header row that has the partition's first and last offsets, and its id if any
-- events still need offsets. With a byte limit, the event that reaches the limit is the last one returned.
--! arrays
--! rows: i integer, stream text, partition integer, after bigint, limit bigint, bytes bigint
WITH stream_partition AS MATERIALIZED (
  SELECT
    input.i, input.max_events, input.bytes, stream_partition.partition_id, stream_partition.first,
    stream_partition.last,
    greatest(input.after, stream_partition.first - 1) AS after,
    CASE
      WHEN EXISTS (
        SELECT FROM holdfast.event_waiting AS waiting
        WHERE waiting.partition_id = stream_partition.partition_id
      )
        THEN stream_partition.partition_id
      ELSE 0
    END AS waiting
  FROM unnest(:rows) AS input (i, stream, partition, after, max_events, bytes)
  --@include stream_by_name
  --@include partition_of_stream
)
SELECT
  i, NULL::bigint AS event_offset, NULL::bigint AS at, NULL::text AS type, NULL::text AS key, NULL::text AS payload,
  first, last, waiting, NULL::text AS trace
FROM stream_partition
UNION ALL
SELECT
  stream_partition.i, event.event_offset, event.at, event.type, event.key,
  CASE WHEN event.payload_bytes IS NULL THEN event.payload ELSE E'\\x' || encode(event.payload_bytes, 'hex') END,
  NULL::bigint, NULL::bigint, NULL::integer, event.trace
FROM stream_partition
CROSS JOIN LATERAL (
  SELECT page.*, sum(page.size) OVER (ORDER BY page.event_offset ROWS UNBOUNDED PRECEDING) AS bytes_so_far
  FROM (
    SELECT event.*, coalesce(octet_length(event.payload), octet_length(event.payload_bytes)) AS size
    FROM holdfast.event AS event
    WHERE event.partition_id = stream_partition.partition_id AND event.event_offset > stream_partition.after
    ORDER BY event.event_offset
    LIMIT stream_partition.max_events
  ) AS page
) AS event
WHERE stream_partition.bytes IS NULL OR event.bytes_so_far - event.size < stream_partition.bytes

-- name: event_first_unexpired
-- For each partition, returns the offset of the oldest event that is newer than `older_ms`. The scan starts at the
-- offset `first` and reads at most `limit` events. A partition has no row if all of them have expired.
--! rows: partition_id integer, first bigint, limit bigint, older_ms bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
SELECT stream_partition.partition_id, first_recent.event_offset
FROM clock
CROSS JOIN unnest(:rows) AS input (partition_id, first, max_events, older_ms)
--@include partition_by_id
CROSS JOIN LATERAL (
  SELECT scanned.event_offset
  FROM (
    SELECT event.event_offset, event.at
    FROM holdfast.event AS event
    WHERE event.partition_id = input.partition_id AND event.event_offset >= input.first
    ORDER BY event.event_offset
    LIMIT input.max_events
  ) AS scanned
  WHERE scanned.at > clock.now - input.older_ms
  ORDER BY scanned.event_offset
  LIMIT 1
) AS first_recent

-- name: event_drop
-- Deletes a partition's events from offset `first` up to, but not including, `until`.
--! rows: partition_id integer, first bigint, until bigint
DELETE FROM holdfast.event AS event
USING unnest(:rows) AS input (partition_id, first, until)
--@include partition_by_id
WHERE event.partition_id = ANY (ARRAY[input.partition_id]) AND event.event_offset >= input.first
  AND event.event_offset < input.until

-- name: publish_receipt_drop
-- Deletes up to `limit` publish receipts of a stream.
--! args: stream_id integer, limit bigint
DELETE FROM holdfast.publish_receipt AS receipt
WHERE receipt.ctid = ANY (ARRAY(
  SELECT stored.ctid
  FROM holdfast.publish_receipt AS stored
  WHERE stored.namespace_id = :ns AND stored.stream_id = :stream_id
  LIMIT :limit
))

-- name: publish_receipt_find
-- Finds the receipt of an earlier publish with the same nonce, which has its first offset in each partition.
--! rows: stream_id integer, nonce text
SELECT receipt.first_offsets
FROM unnest(:rows) AS input (stream_id, nonce)
CROSS JOIN LATERAL (
  SELECT stored.first_offsets
  FROM holdfast.publish_receipt AS stored
  WHERE stored.namespace_id = :ns AND stored.stream_id = input.stream_id AND stored.nonce = input.nonce
  LIMIT 1
) AS receipt

-- name: publish_receipt_trim (PostgreSQL only)
-- Deletes expired publish receipts, skipping those that another session has locked.
--! args: keep_ms bigint, limit bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
DELETE FROM holdfast.publish_receipt AS receipt
WHERE receipt.ctid = ANY (ARRAY(
  SELECT expired.ctid
  FROM holdfast.publish_receipt AS expired
  WHERE expired.namespace_id = :ns
    AND expired.at < (SELECT now FROM clock) - :keep_ms
  ORDER BY expired.at
  LIMIT :limit
  FOR UPDATE SKIP LOCKED
))
