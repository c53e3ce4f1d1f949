-- Assigns offsets to events published in application transactions, and returns the partitions that may have more.
-- Concurrent calls wait for the partition lock, and then see only the remaining events and the updated counter.
--! rows: part integer
WITH locked AS MATERIALIZED (
  SELECT part.part, part.last FROM (SELECT * FROM unnest(:part) AS input (part) ORDER BY part) AS input
  CROSS JOIN LATERAL (
    SELECT own.part, own.last FROM holdfast.part AS own WHERE own.part = input.part AND own.ns = :ns FOR NO KEY UPDATE
  ) AS part
),
waiting AS MATERIALIZED (
  SELECT locked.last, one.* FROM locked CROSS JOIN LATERAL (
    SELECT waiting.* FROM holdfast.event_waiting AS waiting WHERE waiting.part = locked.part ORDER BY waiting.seq LIMIT 5000 FOR UPDATE
  ) AS one
),
numbered AS MATERIALIZED (SELECT waiting.*, row_number() OVER (PARTITION BY part ORDER BY seq) AS nth FROM waiting),
counts AS MATERIALIZED (SELECT part, max(nth) AS events FROM numbered GROUP BY part),
gone AS (
  DELETE FROM holdfast.event_waiting AS waiting USING numbered WHERE waiting.part = ANY (ARRAY[numbered.part]) AND waiting.seq = numbered.seq
),
added AS (
  INSERT INTO holdfast.event (place, at, part, type, key, payload, payload_bytes, trace)
  SELECT last + nth, at, part, type, key, payload, payload_bytes, trace FROM numbered
),
moved AS (
  UPDATE holdfast.part AS part SET last = part.last + counts.events FROM counts WHERE part.part = ANY (ARRAY[counts.part])
)
SELECT part FROM counts WHERE events = 5000
