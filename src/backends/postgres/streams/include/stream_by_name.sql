-- Forces one index lookup per stream name (see part_by_id).
CROSS JOIN LATERAL (
  SELECT stored.*
  FROM holdfast.stream AS stored
  WHERE stored.ns = :ns AND stored.stream = input.stream
  LIMIT 1
) AS stream
