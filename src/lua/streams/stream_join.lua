--! keys: streams
--! args: stream group from
--! flags: allow-oom
--! returns: the stream's record, or nil if the stream does not exist
-- Adds a group to a stream, starting at `from`, or removes the group if `from` is empty. The caller updates the group's
-- position in each partition afterwards.
-- stream_create.lua describes the record.
local record = redis.call('HGET', streams, stream)
if not record then return false end
local is_member = false
-- Finds the group's line, and removes it if the group is leaving. A callback that returns nil keeps the line.
local new_record = string.gsub(record, '%d+ [se] ([^\n]+)\n', function(name)
  if name ~= group then return nil end
  is_member = true
  return from == '' and '' or nil
end)
-- There is nothing to do if a joining group is already a member, or a leaving group is not.
if is_member == (from ~= '') then return record end
if from ~= '' then
  local join_number = string.match(record, ' (%d+)\n') + 1
  local group_line = join_number .. ' ' .. from .. ' ' .. group .. '\n'
  new_record = string.gsub(new_record, ' %d+\n', ' ' .. join_number .. '\n', 1) .. group_line
end
redis.call('HSET', streams, stream, new_record)
return new_record
