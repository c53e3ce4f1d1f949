--! keys: streams
--! args: stream group from
--! flags: allow-oom
--! returns: the stream's record, or nil if the stream does not exist
-- Adds a group to a stream, starting at `from`, or removes the group if `from` is empty. The caller updates the group's
-- position in each partition afterwards.
local record = redis.call('HGET', streams, stream)
if not record then return false end
local exists = false
local changed = string.gsub(record, '%d+ [se] ([^\n]+)\n', function(name)
  if name ~= group then return nil end
  exists = true
  return from == '' and '' or nil
end)
if exists == (from ~= '') then return record end
if from ~= '' then
  local joins = string.match(record, ' (%d+)\n') + 1
  changed = string.gsub(changed, ' %d+\n', ' ' .. joins .. '\n', 1) .. joins .. ' ' .. from .. ' ' .. group .. '\n'
end
redis.call('HSET', streams, stream, changed)
return changed
