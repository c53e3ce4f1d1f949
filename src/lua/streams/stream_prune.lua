-- Removes the oldest events of a stream partition. Events are numbered by consecutive offsets.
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

local stored_offset, latest_join = unpack(redis.call('HMGET', Key.meta, StreamMeta.LAST_OFFSET, StreamMeta.LATEST_JOIN))
-- A group that the caller does not know may still need the events.
if tonumber(latest_join or 0) > tonumber(known_join) then return { latest_join } end
local last_offset = tonumber(stored_offset or 0)
local pruned_through = last_offset - redis.call('XLEN', Key.events) -- the last offset that is already gone

-- Returns the offset of the last event that a group has acknowledged. A position with an earlier join number belongs to
-- a dropped group with the same name.
local function acknowledged_offset(group, join, from)
  local stored_join, offset = GroupPosition.join_and_offset(redis.call('HGET', Key.positions, group) or '')
  if tonumber(stored_join or 0) >= tonumber(join) then return math.max(tonumber(offset), pruned_through) end
  return from == StartFrom.START and pruned_through or last_offset
end

-- Counts the events that have expired and, unless `force` is set, that every group has acknowledged.
local function count_removable(group_offsets)
  local last_over_max_events = max_events == '' and 0 or last_offset - max_events
  local last_expired = math.max(tonumber(through_offset), last_over_max_events)
  local last_removable = math.min(last_expired, last_offset)
  for _, offset in ipairs(group_offsets) do
    if force ~= Flag.ON then last_removable = math.min(last_removable, offset) end
  end
  return math.max(0, last_removable - pruned_through)
end

local group_offsets = {}
for arg_index = args_read + 1, #ARGV, ArgCount.CONSUMER_GROUP do
  table.insert(group_offsets, acknowledged_offset(unpack(ARGV, arg_index, arg_index + (ArgCount.CONSUMER_GROUP - 1))))
end

local removable_count = count_removable(group_offsets)
local count = math.min(removable_count, tonumber(limit))
local last_removed = pruned_through + count
-- An event's id in the Redis stream is `<offset>-0`.
if count > 0 then redis.call('XTRIM', Key.events, 'MINID', (last_removed + 1) .. '-0') end

local lost_counts = {}
for index, offset in ipairs(group_offsets) do
  lost_counts[index] = math.max(0, last_removed - offset)
end
return { count, removable_count > count and 1 or 0, lost_counts }
