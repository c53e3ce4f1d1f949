-- Removes the oldest events of a stream partition.
-- Each consumer group gets the next join number when it joins, so a higher number means a newer group.
--
--! keys: meta events positions
--! args:
--!   through_offset  the events up to this offset have expired
--!   max_events      all but this many newest events have expired too. Empty means no limit
--!   force           a `Flag`: whether to remove events that a group has not acknowledged
--!   limit           the most events to remove
--!   known_join      the join number of the newest group that the caller knows
--! args per consumer group:
--!   group
--!   join  its join number
--!   from  a `StartFrom`, which applies while the group has no position here
--! returns: only the latest join number if the caller has missed a group, or else
--!   count     the number of events removed
--!   has_more  1 if more can be removed
--!   lost      per group, how many of them it had not acknowledged
--! flags: allow-oom

local end_offset, latest_join = unpack(redis.call('HMGET', Key.meta, StreamMeta.LAST_OFFSET, StreamMeta.LATEST_JOIN))
if tonumber(latest_join or 0) > tonumber(known_join) then return { latest_join } end
local last_offset = tonumber(end_offset or 0)
local pruned_through = last_offset - redis.call('XLEN', Key.events)

-- Find how far each group has read.
local slowest_offset, offsets = last_offset, {}
for arg_index = args_read + 1, #ARGV, 3 do
  local group, join, from = unpack(ARGV, arg_index, arg_index + 2)
  local stored_join, offset = GroupPosition.join_and_offset(redis.call('HGET', Key.positions, group) or '')
  if tonumber(stored_join or 0) < tonumber(join) then
    offset = from == StartFrom.START and pruned_through or last_offset
  end
  offsets[#offsets + 1] = math.max(tonumber(offset), pruned_through)
  slowest_offset = math.min(slowest_offset, tonumber(offset))
end

local expired_through = math.max(tonumber(through_offset), max_events == '' and 0 or last_offset - max_events)
local removable_through = math.min(expired_through, force == Flag.ON and last_offset or slowest_offset)
local removable_count = math.max(0, removable_through - pruned_through)
local count = math.min(removable_count, tonumber(limit))
if count > 0 then redis.call('XTRIM', Key.events, 'MINID', (pruned_through + count + 1) .. '-0') end
-- Turn each group's offset into its number of lost events.
for index, offset in ipairs(offsets) do
  offsets[index] = math.max(0, pruned_through + count - offset)
end
return { count, removable_count > count and 1 or 0, offsets }
