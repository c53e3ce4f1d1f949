-- Assigns offsets to events published in application transactions, and returns the partitions that may have more.
-- Such events wait in `event_waiting`. Each call moves up to 5,000 per partition to `event`, with their offset
-- (`place`).
-- Concurrent calls wait for the partition lock, and then see only the remaining events and the updated counter.
--! rows: part integer
WITH locked AS MATERIALIZED (
  SELECT part.part, part.last
  FROM (SELECT * FROM unnest(:part) AS input (part) ORDER BY part) AS input
  CROSS JOIN LATERAL (
    SELECT stored.part, stored.last
    FROM holdfast.part AS stored
    WHERE stored.part = input.part AND stored.ns = :ns
    FOR NO KEY UPDATE
  ) AS part
),
waiting AS MATERIALIZED (
  SELECT locked.last, pending.*
  FROM locked
  CROSS JOIN LATERAL (
    SELECT waiting.*
    FROM holdfast.event_waiting AS waiting
    WHERE waiting.part = locked.part
    ORDER BY waiting.seq
    LIMIT 5000
    FOR UPDATE
  ) AS pending
),
numbered AS MATERIALIZED (
  SELECT waiting.*, row_number() OVER (PARTITION BY part ORDER BY seq) AS nth
  FROM waiting
),
counts AS MATERIALIZED (SELECT part, max(nth) AS events FROM numbered GROUP BY part),
deleted AS (
  DELETE FROM holdfast.event_waiting AS waiting
  USING numbered
  WHERE waiting.part = ANY (ARRAY[numbered.part]) AND waiting.seq = numbered.seq
),
added AS (
  INSERT INTO holdfast.event (place, at, part, type, key, payload, payload_bytes, trace)
  SELECT last + nth, at, part, type, key, payload, payload_bytes, trace
  FROM numbered
),
advanced_counters AS (
  UPDATE holdfast.part AS part
  SET last = part.last + counts.events
  FROM counts
  WHERE part.part = ANY (ARRAY[counts.part])
)
SELECT part
FROM counts
WHERE events = 5000
