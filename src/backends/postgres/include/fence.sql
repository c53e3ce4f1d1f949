-- No queue has this name: it locks no row, but makes the statement one that `queue_fence` waits for and that waits for it, before it looks.
fence AS MATERIALIZED (
  SELECT 1 FROM holdfast.lane AS policy WHERE policy.ns = $1 AND policy.lane = '' FOR KEY SHARE
)
