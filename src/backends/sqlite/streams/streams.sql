-- Streams, their partitions, and the job event feed.

-- name: stream_add
-- Creates a stream and its partitions, unless the stream already exists.
INSERT INTO holdfast_stream (ns, stream, partitions, keep_ms, keep_events)
VALUES (:ns, :stream, :partitions, :keep_ms, :keep_events)
ON CONFLICT DO NOTHING;

-- Creates the partitions. Only a stream that was just inserted has none.
INSERT INTO holdfast_part (stream_id, partition)
WITH RECURSIVE numbers (n) AS (
  SELECT 0
  UNION ALL
  SELECT n + 1
  FROM numbers
  WHERE n + 1 < :partitions
)
SELECT stream_id, n
FROM holdfast_stream AS stream, numbers
WHERE ns = :ns
  AND stream = :stream
  AND NOT EXISTS (
    SELECT 1
    FROM holdfast_part AS part
    WHERE part.stream_id = stream.stream_id
  )

-- name: stream_find
-- Reads a stream's id, partition count and retention limits (`keep_ms`, `keep_events`).
SELECT stream_id, stream, partitions, keep_ms, keep_events, :now AS now
FROM holdfast_stream
WHERE ns = :ns AND stream = :stream

-- name: stream_list
-- Lists the streams by name, with their partition counts and retention limits (`keep_ms`, `keep_events`).
SELECT stream_id, stream, partitions, keep_ms, keep_events, :now AS now
FROM holdfast_stream
WHERE ns = :ns
ORDER BY stream

-- name: stream_lock
-- Reads a stream before a group change or pruning. SQLite needs no row lock, because it allows only one write
-- transaction at a time.
SELECT stream_id, stream, partitions, keep_ms, keep_events, :now AS now
FROM holdfast_stream
WHERE ns = :ns AND stream = :stream

-- name: stream_set_retention
-- Sets a stream's retention limits: the maximum age (`keep_ms`) and number (`keep_events`) of events.
UPDATE holdfast_stream
SET keep_ms = :keep_ms, keep_events = :keep_events
WHERE ns = :ns AND stream = :stream

-- name: stream_drop
-- Deletes a stream with its partitions, groups and remaining events. event_drop.sql describes the key of an event.
DELETE FROM holdfast_event
WHERE seq IN (
  SELECT event.seq
  FROM holdfast_part AS part
  CROSS JOIN holdfast_event AS event
  WHERE part.stream_id = :stream_id AND event.seq >= (part.part << 40) AND event.seq < ((part.part + 1) << 40)
);

DELETE FROM holdfast_stream_group
WHERE stream_id = :stream_id;

DELETE FROM holdfast_part
WHERE stream_id = :stream_id;

DELETE FROM holdfast_stream
WHERE ns = :ns AND stream_id = :stream_id

-- name: partition_list
-- Lists a stream's partitions with their first and last offsets. `waiting` is always 0, because SQLite assigns an
-- event's offset when it is published.
SELECT stream_id, part, partition, first, last, 0 AS waiting
FROM holdfast_part
WHERE stream_id = :stream_id
ORDER BY partition

-- name: partition_set_first_offset
-- Sets the offset of a partition's oldest retained event, after pruning. `part` is the partition's id.
UPDATE holdfast_part
SET first = :first
WHERE part = :part

-- name: feed_add_finished (SQLite only)
-- Appends a job's outcome to the feed. It runs just before `job_finish`, with the same parameters and conditions.
UPDATE holdfast_part
SET last = last + 1
WHERE (stream_id, partition) = (
  SELECT stream.stream_id, job.seq % stream.partitions
  FROM holdfast_job AS job
  JOIN holdfast_stream AS stream ON stream.ns = job.ns AND stream.stream = '$jobs'
  WHERE job.ns = :ns
    AND job.id = :id
    AND job.state = :from
    AND job.token IS :token
    AND (:if_expired = 0 OR job.lease_expires_at <= :now)
    AND (:linked = 1 OR (job.linked IS NULL AND (job.replay_of IS NULL OR :to <> 'completed')))
);

-- `json_patch` omits `code` if it is null.
INSERT INTO holdfast_event (seq, at, type, key, payload)
SELECT
  (part.part << 40) | part.last, :now, :to, job.id,
  json_patch(
    json_object(
      'id', job.id, 'lane', job.lane, 'type', job.type, 'state', :to, 'attempt', job.attempts, 'at',
      CAST(:now AS INTEGER)
    ),
    json_object('code', :dlq_code)
  )
FROM holdfast_job AS job
JOIN holdfast_stream AS stream ON stream.ns = job.ns AND stream.stream = '$jobs'
JOIN holdfast_part AS part
  ON part.stream_id = stream.stream_id AND part.partition = job.seq % stream.partitions
WHERE job.ns = :ns
  AND job.id = :id
  AND job.state = :from
  AND job.token IS :token
  AND (:if_expired = 0 OR job.lease_expires_at <= :now)
  AND (:linked = 1 OR (job.linked IS NULL AND (job.replay_of IS NULL OR :to <> 'completed')))

-- name: feed_find
-- Returns a row if the job event feed is enabled (`is_fed`). `has_moves` is 1 if the feed reports every state change,
-- and not only finished jobs.
--! bind: ns
SELECT has_moves IS 1 AS has_moves
FROM holdfast_stream
WHERE ns = ? AND stream = '$jobs' AND is_fed = 1

-- name: feed_set_all_changes
-- Sets whether the job event feed reports every state change (`has_moves`). When this statement runs, `statement.ts`
-- also creates or drops the triggers of `feed-triggers.ts`.
UPDATE holdfast_stream
SET has_moves = :has_moves
WHERE ns = :ns AND stream = :stream

-- name: feed_set_enabled
-- Enables or disables the job event feed (`is_fed`).
UPDATE holdfast_stream
SET is_fed = :is_fed
WHERE ns = :ns AND stream = :stream
