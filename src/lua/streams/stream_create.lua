--! keys: streams
--! args: stream partitions retention
--! flags: allow-oom
--! returns: the stream's record
-- Creates a stream, or updates the retention of an existing one. `retention` is the retention as `age events`, where
-- `-` means unlimited. An empty `retention` leaves the retention unchanged.
--
-- The first line of the record is `partitions age events joins`. Each consumer group gets a number when it joins, and
-- `joins` is the latest of these numbers. Each further line describes one group as `number start name`, where `start`
-- is `s` if the group began at the start of the stream, or `e` if it began at the end.
local record = redis.call('HGET', streams, stream)
local new_record = record
if not record then
  new_record = partitions .. ' ' .. (retention == '' and '- -' or retention) .. ' 0\n'
elseif retention ~= '' then
  new_record = string.gsub(record, '^(%d+) %S+ %S+', '%1 ' .. retention)
end
if new_record ~= record then redis.call('HSET', streams, stream, new_record) end
return new_record
