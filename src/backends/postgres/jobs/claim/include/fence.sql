-- Takes a table lock that conflicts with `queue_fence`, so that neither overlaps the other. No queue has an empty name,
-- so no row is locked.
fence AS MATERIALIZED (
  SELECT 1
  FROM holdfast.lane AS policy
  WHERE policy.ns = :ns AND policy.lane = ''
  FOR KEY SHARE
)
