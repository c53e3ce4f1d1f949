--! keys: streams
--! args: stream partitions kept
--! flags: allow-oom
--! returns: the stream's record
-- Creates a stream, or updates the retention of an existing one. `kept` is the retention as `age events`, where `-`
-- means unlimited. An empty `kept` leaves the retention unchanged.
--
-- The first line of the record is `partitions age events joins`. Each consumer group gets a number when it joins, and
-- `joins` is the latest of these numbers. Each further line describes one group as `number start name`, where `start`
-- is `s` if the group began at the start of the stream, or `e` if it began at the end.
local record = redis.call('HGET', streams, stream)
local changed = record
if not record then
  changed = partitions .. ' ' .. (kept == '' and '- -' or kept) .. ' 0\n'
elseif kept ~= '' then
  changed = string.gsub(record, '^(%d+) %S+ %S+', '%1 ' .. kept)
end
if changed ~= record then redis.call('HSET', streams, stream, changed) end
return changed
