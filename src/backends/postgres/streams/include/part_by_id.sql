-- Forces one index lookup per partition. The planner can join a lateral subquery with LIMIT only by nested loop.
CROSS JOIN LATERAL (
  SELECT part.*
  FROM holdfast.part AS part
  WHERE part.part = input.part AND part.ns = :ns
  LIMIT 1
) AS part
