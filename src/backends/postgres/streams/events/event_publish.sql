-- Publishes events and returns each partition's previous last offset. It writes nothing if a partition does not exist.
-- Unless forced, it also writes nothing if earlier committed events still need offsets. Counters are locked in a fixed
-- order, and the time is read afterwards. `part` is a partition's id, and `nth` numbers the events of each partition
-- from 1. The row in `sent` is the receipt that makes a resend idempotent.
--! args: stream text, nonce text, force integer
--! rows: partition integer, nth integer, type text, key text, payload value, trace text
WITH input AS MATERIALIZED (
  SELECT *
  FROM unnest(:rows) AS input (partition, nth, type, key, payload, trace)
),
target AS MATERIALIZED (
  SELECT
    part.part, part.partition, part.stream_id, batch.events,
    :force = 0
      AND EXISTS (
        SELECT FROM holdfast.event_waiting AS waiting
        WHERE waiting.part = part.part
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
    FROM holdfast.part AS stored
    WHERE stored.stream_id = stream.stream_id AND stored.partition = batch.partition
    LIMIT 1
  ) AS part
  WHERE stream.ns = :ns
    AND stream.stream = :stream
    AND stream.partitions > (SELECT max(partition) FROM input)
),
locked AS MATERIALIZED (
  SELECT part.part, target.events
  FROM (SELECT * FROM target ORDER BY part) AS target
  CROSS JOIN LATERAL (
    SELECT stored.part
    FROM holdfast.part AS stored
    WHERE stored.part = target.part
    FOR NO KEY UPDATE
  ) AS part
  WHERE NOT EXISTS (SELECT FROM target WHERE is_waiting)
),
reserved AS (
  UPDATE holdfast.part AS part
  SET last = part.last + locked.events
  FROM locked
  WHERE part.part = ANY (ARRAY[locked.part])
  RETURNING
    part.part, part.partition, part.stream_id, part.last - locked.events AS before,
    floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS at
),
inserted_events AS (
  INSERT INTO holdfast.event (place, at, part, type, key, payload, payload_bytes, trace)
  SELECT
    reserved.before + input.nth, reserved.at, reserved.part, input.type, input.key,
    -- A value that starts with `\x` is hex-encoded bytes. Any other value is JSON.
    CASE WHEN left(input.payload, 2) <> E'\\x' THEN input.payload END,
    CASE WHEN left(input.payload, 2) = E'\\x' THEN decode(substr(input.payload, 3), 'hex') END,
    input.trace
  FROM input
  JOIN reserved ON reserved.partition = input.partition
),
inserted_receipt AS (
  INSERT INTO holdfast.sent (at, ns, stream_id, nonce, firsts)
  SELECT max(at), :ns, stream_id, :nonce, json_agg(json_build_array(partition, before + 1))::text
  FROM reserved
  GROUP BY stream_id
)
SELECT target.part, target.partition, target.is_waiting, reserved.before
FROM target
LEFT JOIN reserved ON reserved.part = target.part
