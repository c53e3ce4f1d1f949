--! keys: meta events positions
--! args: ...
--! flags: no-writes
--! returns: now, the last offset that was given, the first that is kept, then for each group named where it is, or nothing
-- Tells how a partition of a stream stands.
--@include lib/now
--@include lib/batch
local last = tonumber(redis.call('HGET', meta, 'end') or 0)
return { now_text, last, last + 1 - redis.call('XLEN', events), read('HMGET', positions, ARGV) }
