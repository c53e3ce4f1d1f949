--! keys: series_names ...
--! args: since
--! flags: no-writes
--! returns: the names that were counted since `since`, then per bucket their counts, or nil if the bucket does not
--!   exist
-- Reads the time buckets that series_add wrote. Each key after the first is one bucket.
--@include lib/batch
-- The 1,000 names that series_add allows, and its overflow name.
local NAMES_MAX = 1001
local names = redis.call('ZRANGEBYSCORE', series_names, since, '+inf', 'LIMIT', 0, NAMES_MAX)
local reply = { names }
for at = 2, #KEYS do
  reply[at] = redis.call('EXISTS', KEYS[at]) == 1 and read('HMGET', KEYS[at], names) or false
end
return reply
