--! keys: meta events positions
--! args: through_offset max_events force limit known_join ...3
--! flags: allow-oom
--! returns: the number of events removed, 1 if more remain to remove, and per group how many of them were
--!   unacknowledged; or only the last join number if it is later than `known_join`
-- Removes the oldest events of a partition: those up to `through_offset`, and all but the newest `max_events` (if
-- given). Each group has three arguments: name, join and from. A group that has no position here yet counts as being at
-- `from`, so pruning waits for it too.
local end_offset, latest_join = unpack(redis.call('HMGET', meta, 'end', 'joins'))
if tonumber(latest_join or 0) > tonumber(known_join) then return { latest_join } end
local last_offset = tonumber(end_offset or 0)
local pruned_through = last_offset - redis.call('XLEN', events)
local slowest_offset, offsets = last_offset, {}
for arg_index = args_read + 1, #ARGV, 3 do
  local group, join, from = unpack(ARGV, arg_index, arg_index + 2)
  local stored_join, offset = string.match(redis.call('HGET', positions, group) or '', '^(%d+) (%d+) ')
  if tonumber(stored_join or 0) < tonumber(join) then offset = from == 's' and pruned_through or last_offset end
  offsets[#offsets + 1] = math.max(tonumber(offset), pruned_through)
  slowest_offset = math.min(slowest_offset, tonumber(offset))
end
local expired_through = math.max(tonumber(through_offset), max_events == '' and 0 or last_offset - max_events)
-- Without `force`, events that a group has not acknowledged are retained.
local removable_through = math.min(expired_through, force == '1' and last_offset or slowest_offset)
local removable_count = math.max(0, removable_through - pruned_through)
local count = math.min(removable_count, tonumber(limit))
if count > 0 then redis.call('XTRIM', events, 'MINID', (pruned_through + count + 1) .. '-0') end
for index, offset in ipairs(offsets) do
  offsets[index] = math.max(0, pruned_through + count - offset)
end
return { count, removable_count > count and 1 or 0, offsets }
