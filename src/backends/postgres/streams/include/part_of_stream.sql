-- Forces one index lookup per partition of a stream (see part_by_id).
CROSS JOIN LATERAL (
  SELECT part.*
  FROM holdfast.part AS part
  WHERE part.stream_id = stream.stream_id AND part.partition = input.partition
  LIMIT 1
) AS part
