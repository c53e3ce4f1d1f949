--! keys: workers beats
--! args: forget_ms limit
--! flags: no-writes
--! returns: now, then the id, last heartbeat and record of each worker seen within `forget_ms`, most recent first
-- Lists the workers of the namespace.
--@include lib/now
local from = string.format('%.0f', now - forget_ms)
local seen = redis.call('ZREVRANGEBYSCORE', beats, '+inf', from, 'WITHSCORES', 'LIMIT', 0, limit)
local found = { string.format('%.0f', now) }
for at = 1, #seen, 2 do
  found[#found + 1] = seen[at]
  found[#found + 1] = seen[at + 1]
  found[#found + 1] = redis.call('HGET', workers, seen[at]) or ''
end
return found
