-- Adds a consumer group to a stream's record, or removes it. The caller then updates the group's position in each
-- partition.
--
--! keys: streams
--! args:
--!   stream
--!   group
--!   from  a `StartFrom`, or empty to remove the group
--! returns: the `StreamRecord`, or nil if the stream does not exist
--! flags: allow-oom

local record = redis.call('HGET', Key.streams, stream)
if not record then return false end

local is_member = false
-- Finds the group's line, and removes it if `from` is empty. A callback that returns nil keeps the line.
local new_record = string.gsub(record, StreamRecord.GROUP_LINE_PATTERN, function(name)
  if name ~= group then return nil end
  is_member = true
  return from == '' and '' or nil
end)
-- There is nothing to do if the group has already been added, or already been removed.
if is_member == (from ~= '') then return record end

if from ~= '' then
  local join_number = StreamRecord.latest_join(record) + 1
  local group_line = join_number .. ' ' .. from .. ' ' .. group .. '\n'
  -- The first line ends with the latest join number.
  new_record = string.gsub(new_record, ' %d+\n', ' ' .. join_number .. '\n', 1) .. group_line
end
redis.call('HSET', Key.streams, stream, new_record)
return new_record
