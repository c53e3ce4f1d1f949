-- Creates an event stream, or updates the retention of an existing one. A stream's record starts with the line
-- `<partitions> <max age> <max events> <number of consumer groups that have ever joined>`.
--
--! keys: streams
--! args:
--!   stream
--!   partitions  the number of partitions of a new stream
--!   retention   `<max age> <max events>`, where `-` means unlimited. Empty leaves the retention unchanged
--! returns: the `StreamRecord`
--! flags: allow-oom

local record = redis.call('HGET', Key.streams, stream)
local new_record = record
if not record then
  -- No consumer group has joined yet, so the line ends with 0.
  new_record = partitions .. ' ' .. (retention == '' and StreamRecord.UNLIMITED_RETENTION or retention) .. ' 0\n'
elseif retention ~= '' then
  -- Replace the two fields after the partition count.
  new_record = string.gsub(record, '^(%d+) %S+ %S+', '%1 ' .. retention)
end
if new_record ~= record then redis.call('HSET', Key.streams, stream, new_record) end
return new_record
