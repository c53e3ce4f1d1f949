-- Creates streams. It checks for an existing stream first, because a conflicting insert would use up a sequence value.
--! rows: stream text, partitions integer, keep_ms bigint, keep_events bigint
WITH added AS (
  INSERT INTO holdfast.stream (ns, stream, partitions, keep_ms, keep_events)
  SELECT :ns, input.stream, input.partitions, input.keep_ms, input.keep_events
  FROM unnest(:rows) AS input (stream, partitions, keep_ms, keep_events)
  WHERE NOT EXISTS (
    SELECT FROM holdfast.stream AS existing
    WHERE existing.ns = :ns AND existing.stream = input.stream
  )
  ON CONFLICT DO NOTHING
  RETURNING stream_id, partitions
)
INSERT INTO holdfast.part (ns, stream_id, partition)
SELECT :ns, added.stream_id, number
FROM added
CROSS JOIN LATERAL generate_series(0, added.partitions - 1) AS number
