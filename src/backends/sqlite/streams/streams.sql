-- Streams, their partitions, and the job event feed, a stream named `$jobs` that reports state changes of jobs.
--
-- `partition` is a partition's number in its stream, and `partition_id` is unique in the store. `first` and `last` are
-- the offsets of its oldest retained event and its newest event.
-- `@name` inserts a fragment (see sql/sql-texts.ts). `@event_key` is the primary key of an event, from events.sql.
-- `--! positional` binds the parameters by position, which is faster.

-- name: stream_add
-- Creates a stream and its partitions, unless the stream already exists.
INSERT INTO holdfast_stream (namespace_id, stream, partitions, keep_ms, keep_events)
VALUES (:ns, :stream, :partitions, :keep_ms, :keep_events)
ON CONFLICT DO NOTHING;

-- Creates the partitions. Only a stream that was just inserted has none.
INSERT INTO holdfast_stream_partition (stream_id, partition)
WITH RECURSIVE numbers (n) AS (
  SELECT 0
  UNION ALL
  SELECT n + 1
  FROM numbers
  WHERE n + 1 < :partitions
)
SELECT stream_id, n
FROM holdfast_stream AS stream, numbers
WHERE namespace_id = :ns
  AND stream = :stream
  AND NOT EXISTS (
    SELECT 1
    FROM holdfast_stream_partition AS stream_partition
    WHERE stream_partition.stream_id = stream.stream_id
  )

-- name: stream_find
-- Reads a stream's id, partition count and retention limits.
SELECT stream_id, stream, partitions, keep_ms, keep_events, :now AS now
FROM holdfast_stream
WHERE namespace_id = :ns AND stream = :stream

-- name: stream_list
-- Lists the streams by name, with their partition counts and retention limits.
SELECT stream_id, stream, partitions, keep_ms, keep_events, :now AS now
FROM holdfast_stream
WHERE namespace_id = :ns
ORDER BY stream

-- name: stream_lock
-- Reads a stream before a group change or pruning. SQLite needs no row lock, because it allows only one write
-- transaction at a time.
SELECT stream_id, stream, partitions, keep_ms, keep_events, :now AS now
FROM holdfast_stream
WHERE namespace_id = :ns AND stream = :stream

-- name: stream_set_retention
-- Sets a stream's retention limits: the maximum age (`keep_ms`) and number (`keep_events`) of events.
UPDATE holdfast_stream
SET keep_ms = :keep_ms, keep_events = :keep_events
WHERE namespace_id = :ns AND stream = :stream

-- name: stream_drop
-- Deletes a stream with its partitions, groups and remaining events.
DELETE FROM holdfast_event
WHERE seq IN (
  SELECT event.seq
  FROM holdfast_stream_partition AS stream_partition
  -- CROSS JOIN fixes the join order, so that each partition reads only its own range of keys.
  CROSS JOIN holdfast_event AS event
  WHERE stream_partition.stream_id = :stream_id
    AND event.seq >= @event_key(stream_partition.partition_id, 0)
    AND event.seq < @event_key(stream_partition.partition_id + 1, 0)
);

DELETE FROM holdfast_stream_group
WHERE stream_id = :stream_id;

DELETE FROM holdfast_stream_partition
WHERE stream_id = :stream_id;

DELETE FROM holdfast_stream
WHERE namespace_id = :ns AND stream_id = :stream_id

-- name: partition_list
-- Lists a stream's partitions with their first and last offsets. `waiting` is always 0, because SQLite assigns an
-- event's offset when it is published.
SELECT stream_id, partition_id, partition, first, last, 0 AS waiting
FROM holdfast_stream_partition
WHERE stream_id = :stream_id
ORDER BY partition

-- name: partition_set_first_offset
-- Sets the offset of a partition's oldest retained event, after pruning.
UPDATE holdfast_stream_partition
SET first = :first
WHERE partition_id = :partition_id

-- name: feed_add_finished (SQLite only)
-- Appends a job's outcome to the feed. It runs just before `job_finish`, with the same parameters. `to` is the job's
-- final state. It adds nothing if `job_finish` will skip the job, for example because its lease was lost. The first
-- statement reserves the offset.
UPDATE holdfast_stream_partition
SET last = last + 1
WHERE (stream_id, partition) = (
  SELECT stream.stream_id, job.seq % stream.partitions
  FROM (SELECT * FROM holdfast_job WHERE @may_finish) AS job
  JOIN holdfast_stream AS stream ON stream.namespace_id = job.namespace_id AND stream.stream = '$jobs'
);

-- `json_patch` omits `code` if it is null.
INSERT INTO holdfast_event (seq, at, type, key, payload)
SELECT
  @event_key(stream_partition.partition_id, stream_partition.last), :now, :to, job.id,
  json_patch(
    json_object(
      -- Stored feed events call the queue `lane`.
      'id', job.id, 'lane', job.queue, 'type', job.type, 'state', :to, 'attempt', job.attempts,
      -- The driver binds numbers as floats, which JSON would show with a decimal point.
      'at', CAST(:now AS INTEGER)
    ),
    json_object('code', :dlq_code)
  )
FROM (SELECT * FROM holdfast_job WHERE @may_finish) AS job
JOIN holdfast_stream AS stream ON stream.namespace_id = job.namespace_id AND stream.stream = '$jobs'
JOIN holdfast_stream_partition AS stream_partition
  ON stream_partition.stream_id = stream.stream_id AND stream_partition.partition = job.seq % stream.partitions

-- name: feed_find
-- Returns a row if the job event feed is enabled. `has_all_changes` is 1 if the feed reports every state change, and
-- not only finished jobs.
--! positional
SELECT has_all_changes IS 1 AS has_all_changes
FROM holdfast_stream
WHERE namespace_id = :ns AND stream = '$jobs' AND is_feed_enabled = 1

-- name: feed_set_all_changes
-- Sets whether the job event feed reports every state change (`has_all_changes`). When this statement runs,
-- `statement.ts` also creates or drops the triggers of `feed-triggers.ts`.
UPDATE holdfast_stream
SET has_all_changes = :has_all_changes
WHERE namespace_id = :ns AND stream = :stream

-- name: feed_set_enabled
-- Enables or disables the job event feed.
UPDATE holdfast_stream
SET is_feed_enabled = :is_feed_enabled
WHERE namespace_id = :ns AND stream = :stream
