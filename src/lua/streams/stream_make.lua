--! keys: streams
--! args: stream partitions kept
--! flags: allow-oom
--! returns: what is known of the stream
-- Makes a stream that is not there. One that is there takes over what it is to keep, unless that is nothing.
-- Known are `partitions age events joins`, then a line for each group: which join it was, `s` for the start or `e` for the end, its name.
local record = redis.call('HGET', streams, stream)
local changed = record
if not record then
  changed = partitions .. ' ' .. (kept == '' and '- -' or kept) .. ' 0\n'
elseif kept ~= '' then
  changed = string.gsub(record, '^(%d+) %S+ %S+', '%1 ' .. kept)
end
if changed ~= record then redis.call('HSET', streams, stream, changed) end
return changed
