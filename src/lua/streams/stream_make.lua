--! keys: streams
--! args: stream partitions kept
--! flags: allow-oom
--! returns: the stream's record
-- Creates a stream. For an existing stream it updates the retention, unless `kept` is empty. The record is `partitions
-- age events joins`, then a line per group: its join number, `s` or `e` (began at the start or the end), and its name.
local record = redis.call('HGET', streams, stream)
local changed = record
if not record then
  changed = partitions .. ' ' .. (kept == '' and '- -' or kept) .. ' 0\n'
elseif kept ~= '' then
  changed = string.gsub(record, '^(%d+) %S+ %S+', '%1 ' .. kept)
end
if changed ~= record then redis.call('HSET', streams, stream, changed) end
return changed
