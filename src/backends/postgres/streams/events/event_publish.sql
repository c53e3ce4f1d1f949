-- Publishes events and returns each partition's previous last offset. It writes nothing if a partition does not exist.
-- Unless forced, it also writes nothing if earlier committed events still need offsets. Counters are locked in a fixed
-- order, and the time is read afterwards.
--! args: stream text, nonce text, force integer
--! rows: partition integer, nth integer, type text, key text, payload value, trace text
WITH input AS MATERIALIZED (
  SELECT * FROM unnest(:rows) AS input (partition, nth, type, key, payload, trace)
),
wanted AS MATERIALIZED (
  SELECT part.part, part.partition, part.stream_id, counts.events,
    :force = 0 AND EXISTS (SELECT FROM holdfast.event_waiting AS waiting WHERE waiting.part = part.part) AS is_waiting
  FROM holdfast.stream AS stream
  CROSS JOIN (SELECT partition, max(nth) AS events FROM input GROUP BY partition ORDER BY partition) AS counts
  CROSS JOIN LATERAL (
    SELECT own.* FROM holdfast.part AS own WHERE own.stream_id = stream.stream_id AND own.partition = counts.partition LIMIT 1
  ) AS part
  WHERE stream.ns = :ns AND stream.stream = :stream AND stream.partitions > (SELECT max(partition) FROM input)
),
locked AS MATERIALIZED (
  SELECT part.part, wanted.events FROM (SELECT * FROM wanted ORDER BY part) AS wanted
  CROSS JOIN LATERAL (SELECT own.part FROM holdfast.part AS own WHERE own.part = wanted.part FOR NO KEY UPDATE) AS part
  WHERE NOT EXISTS (SELECT FROM wanted WHERE is_waiting)
),
taken AS (
  UPDATE holdfast.part AS part SET last = part.last + locked.events FROM locked WHERE part.part = ANY (ARRAY[locked.part])
  RETURNING part.part, part.partition, part.stream_id, part.last - locked.events AS before,
    floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS at
),
added AS (
  INSERT INTO holdfast.event (place, at, part, type, key, payload, payload_bytes, trace)
  SELECT taken.before + input.nth, taken.at, taken.part, input.type, input.key,
    CASE WHEN left(input.payload, 2) <> E'\\x' THEN input.payload END,
    CASE WHEN left(input.payload, 2) = E'\\x' THEN decode(substr(input.payload, 3), 'hex') END, input.trace
  FROM input JOIN taken ON taken.partition = input.partition
),
inserted AS (
  INSERT INTO holdfast.sent (at, ns, stream_id, nonce, firsts)
  SELECT max(at), :ns, stream_id, :nonce, json_agg(json_build_array(partition, before + 1))::text FROM taken GROUP BY stream_id
)
SELECT wanted.part, wanted.partition, wanted.is_waiting, taken.before FROM wanted LEFT JOIN taken ON taken.part = wanted.part
