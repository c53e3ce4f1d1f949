-- Adds a consumer group to a stream's record, or removes it. The caller then updates each partition.
-- Groups are numbered as they join, which tells a group from a dropped group with the same name. The first line of the
-- record ends with the latest join number. A line `<join number> <from> <name>` follows for each group.
--
--! keys: streams
--! args:
--!   stream
--!   group
--!   from  a `StartFrom`, or empty to remove the group
--! returns: the `StreamRecord`, or nil if the stream does not exist
--! flags: allow-oom

local function with_group(record)
  for name in string.gmatch(record, StreamRecord.GROUP_LINE_PATTERN) do
    if name == group then return record end
  end
  local join_number = StreamRecord.latest_join(record) + 1
  -- Replace the number at the end of the first line.
  local renumbered_record = string.gsub(record, ' %d+\n', ' ' .. join_number .. '\n', 1)
  return renumbered_record .. join_number .. ' ' .. from .. ' ' .. group .. '\n'
end

local function without_group(record)
  -- gsub looks up each line's name in the table, and keeps the line if it finds no replacement.
  return (string.gsub(record, StreamRecord.GROUP_LINE_PATTERN, { [group] = '' }))
end

local record = redis.call('HGET', Key.streams, stream)
if not record then return false end
local new_record = from == '' and without_group(record) or with_group(record)
if new_record ~= record then redis.call('HSET', Key.streams, stream, new_record) end
return new_record
