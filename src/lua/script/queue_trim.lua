--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed failures terms history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked
--! args: completed_count cancelled_count dlq_count limit
--! flags: allow-oom
--! returns: how many were removed
-- Removes ended jobs that are too many of their state, those that came first; an empty count stands for any number.
--@include now
--@include batch
--@include finish
--@include sound
--@include surplus
--@include permit
check_keys()
permit(meta, MOVES)
local removed = 0
local function trim(key, most)
  local ids = surplus_of(key, most, limit - removed)
  if #ids > 0 then remove_ended(ids) end
  removed = removed + #ids
end
trim(completed, completed_count)
trim(cancelled, cancelled_count)
trim(dlq, dlq_count)
return removed
