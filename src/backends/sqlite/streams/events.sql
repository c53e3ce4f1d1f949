-- The events of streams, and the receipts that make publishing idempotent.

-- name: event_reserve_offsets (SQLite only)
-- Reserves the next `events` offsets of a partition. Returns the partition's id (`part`) and its last offset before the
-- reservation.
UPDATE holdfast_part
SET last = last + :events
WHERE stream_id = :stream_id AND partition = :partition
RETURNING part, last - :events AS before

-- name: event_add (SQLite only)
-- Inserts an event. Its key is the partition's id (`part`) shifted left by 40 bits, plus its offset (`place`).
--! bind: part, place, now, type, key, payload, trace
INSERT INTO holdfast_event (seq, at, type, key, payload, trace)
VALUES ((? << 40) | ?, ?, ?, ?, ?, ?)

-- name: event_write
-- Publishes an event. Its key is the partition's id (`part`) shifted left by 40 bits, plus its offset. Runs in a
-- caller's transaction, which holds the write lock from here on. Each statement returns rows with a single column,
-- because libraries expect rows and some of their plugins rename columns.
UPDATE holdfast_part
SET last = last + 1
WHERE (stream_id, partition) = (
  SELECT stream_id, :hash % partitions
  FROM holdfast_stream
  WHERE ns = :ns AND stream = :stream
)
RETURNING 1 AS written;

INSERT INTO holdfast_event (seq, at, type, key, payload, trace)
SELECT (part.part << 40) | part.last, :now, :type, :key, :payload, :trace
FROM holdfast_stream AS stream
JOIN holdfast_part AS part ON part.stream_id = stream.stream_id AND part.partition = :hash % stream.partitions
WHERE stream.ns = :ns AND stream.stream = :stream
RETURNING json_array((SELECT partition FROM holdfast_part WHERE part = seq >> 40), seq & 1099511627775) AS placed

-- name: event_list
-- Reads one page of a partition's events. An event's key is the partition's id (`part`) shifted left by 40 bits, plus
-- its offset (`place`). The first row has no event and carries the partition's bounds. If `bytes` is set, the last
-- event returned is the one that reaches that total. Finding it takes half the time of a read, so this is done only if
-- the page is too large. The mask 1099511627775 (2^40 - 1) extracts the offset, and `i` is the index of the request.
--! arrays
WITH part AS MATERIALIZED (
  SELECT
    part.part << 40 AS base, part.first, part.last,
    (part.part << 40) | min(max(:after, part.first - 1), part.last) AS seq
  FROM holdfast_stream AS stream
  JOIN holdfast_part AS part ON part.stream_id = stream.stream_id
  WHERE stream.ns = :ns AND stream.stream = :stream AND part.partition = :partition
)
SELECT
  :i AS i, NULL AS place, NULL AS at, NULL AS type, NULL AS key, NULL AS payload, first, last, 0 AS waiting,
  NULL AS trace
FROM part
UNION ALL
SELECT *
FROM (
  SELECT :i, seq & 1099511627775, at, type, key, payload, NULL, NULL, NULL, trace
  FROM holdfast_event
  WHERE seq > (SELECT seq FROM part)
    AND seq <= (SELECT base | last FROM part)
    AND (
      :bytes IS NULL
      OR (
        SELECT total(octet_length(payload))
        FROM (
          SELECT payload
          FROM holdfast_event
          WHERE seq > (SELECT seq FROM part)
            AND seq <= (SELECT base | last FROM part)
          ORDER BY seq
          LIMIT :limit
        )
      ) < :bytes
      OR seq <= (
        SELECT min(seq)
        FROM (
          SELECT seq, sum(octet_length(payload)) OVER (ORDER BY seq) AS total_bytes
          FROM (
            SELECT seq, payload
            FROM holdfast_event
            WHERE seq > (SELECT seq FROM part)
              AND seq <= (SELECT base | last FROM part)
            ORDER BY seq
            LIMIT :limit
          )
        )
        WHERE total_bytes >= :bytes
      )
    )
  ORDER BY seq
  LIMIT :limit
)

-- name: event_first_unexpired
-- Finds the first event that is too recent to prune, among the oldest `limit` events. The low 40 bits of an event's key
-- are its offset (`place`), and the others are the partition's id (`part`).
SELECT :part AS part, seq & 1099511627775 AS place
FROM (
  SELECT seq, at
  FROM holdfast_event
  WHERE seq >= ((:part << 40) | :first) AND seq < ((:part + 1) << 40)
  ORDER BY seq
  LIMIT :limit
)
WHERE at > :now - :older_ms
ORDER BY seq
LIMIT 1

-- name: event_drop
-- Deletes a partition's events from offset `first` up to, but not including, `until`. An event's key is the partition's
-- id (`part`) shifted left by 40 bits, plus its offset.
DELETE FROM holdfast_event
WHERE seq >= ((:part << 40) | :first) AND seq < ((:part << 40) | :until)

-- name: publish_receipt_add (SQLite only)
-- Stores the deduplication record of a publish, with its first offset in each partition (`firsts`). Each new record
-- deletes up to three expired ones, so they do not accumulate.
DELETE FROM holdfast_sent
WHERE (stream_id, nonce) IN (
  SELECT stream_id, nonce
  FROM holdfast_sent
  WHERE at < :now - :keep_ms
  ORDER BY at
  LIMIT 3
);

INSERT INTO holdfast_sent (stream_id, nonce, at, firsts)
VALUES (:stream_id, :nonce, :now, :firsts)
ON CONFLICT (stream_id, nonce) DO UPDATE SET
  at = excluded.at,
  firsts = excluded.firsts

-- name: publish_receipt_drop
-- Deletes up to `limit` deduplication records of a stream.
DELETE FROM holdfast_sent
WHERE stream_id = :stream_id
  AND nonce IN (
    SELECT nonce
    FROM holdfast_sent
    WHERE stream_id = :stream_id
    LIMIT :limit
  )

-- name: publish_receipt_find
-- Finds the deduplication record (`sent`) of an earlier publish with the same nonce. `firsts` holds the first offset
-- that the publish used in each partition.
SELECT firsts
FROM holdfast_sent
WHERE stream_id = :stream_id AND nonce = :nonce
