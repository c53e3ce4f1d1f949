-- Locks partitions, which blocks publishing to them until the transaction ends.
--! args: stream text
--! rows: partition integer
SELECT part.stream_id, part.partition
FROM holdfast.stream AS stream
CROSS JOIN (
  SELECT *
  FROM unnest(:partition) AS input (partition)
  ORDER BY partition
) AS input
CROSS JOIN LATERAL (
  SELECT part.*
  FROM holdfast.part AS part
  WHERE part.stream_id = stream.stream_id AND part.partition = input.partition
  -- @guard postgres-publish-locks-partition
  FOR NO KEY UPDATE
) AS part
WHERE stream.ns = :ns AND stream.stream = :stream
