--! keys: meta events positions
--! args: ...
--! flags: no-writes
--! returns: now, the last offset, the first retained offset, then per listed group its position or nil
-- Describes a stream partition.
--@include lib/now
--@include lib/batch
local last_offset = tonumber(redis.call('HGET', meta, 'end') or 0)
return { now_text, last_offset, last_offset + 1 - redis.call('XLEN', events), read('HMGET', positions, ARGV) }
