--! keys: meta events positions
--! args: through most force limit joins ...3
--! flags: allow-oom
--! returns: the number of events removed, 1 if more remain to remove, and per group how many of them were unacknowledged; or only the last join number if it is later than `joins`
-- Removes the oldest events of a partition: those up to `through`, and all but the newest `most` (if given). Each group
-- has three arguments: name, join and from. A group that has no position here yet counts as being at `from`, so pruning
-- waits for it too.
local state = redis.call('HMGET', meta, 'end', 'joins')
if tonumber(state[2] or 0) > tonumber(joins) then return { state[2] } end
local last = tonumber(state[1] or 0)
local start = last - redis.call('XLEN', events)
local slowest, offsets = last, {}
for at = args_read + 1, #ARGV, 3 do
  local group, join, from = unpack(ARGV, at, at + 2)
  local joined, offset = string.match(redis.call('HGET', positions, group) or '', '^(%d+) (%d+) ')
  if tonumber(joined or 0) < tonumber(join) then offset = from == 's' and start or last end
  offsets[#offsets + 1] = math.max(tonumber(offset), start)
  slowest = math.min(slowest, tonumber(offset))
end
local unwanted = math.max(tonumber(through), most == '' and 0 or last - most)
local wanted = math.max(0, math.min(unwanted, force == '1' and last or slowest) - start)
local count = math.min(wanted, tonumber(limit))
if count > 0 then redis.call('XTRIM', events, 'MINID', (start + count + 1) .. '-0') end
for index, offset in ipairs(offsets) do offsets[index] = math.max(0, start + count - offset) end
return { count, wanted > count and 1 or 0, offsets }
