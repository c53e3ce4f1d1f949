-- Lists a stream's partitions with their first and last offsets. `waiting` is 1 if events still need offsets.
--! rows: stream_id integer
SELECT
  part.stream_id, part.part, part.partition, part.first, part.last,
  EXISTS (
    SELECT FROM holdfast.event_waiting AS waiting
    WHERE waiting.part = part.part
  )::integer AS waiting
FROM unnest(:stream_id) AS input (stream_id)
CROSS JOIN LATERAL (
  SELECT stored.*
  FROM holdfast.part AS stored
  WHERE stored.stream_id = input.stream_id AND stored.ns = :ns
  ORDER BY stored.partition
) AS part
