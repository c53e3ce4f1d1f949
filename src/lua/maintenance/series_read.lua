--! keys: series_names ...
--! args: since
--! flags: no-writes
--! returns: the names that were counted since `since`, then per bucket their counts, or nil if the bucket does not exist
-- Reads time buckets.
--@include lib/batch
local NAMES_MAX = 1001
local names = redis.call('ZRANGEBYSCORE', series_names, since, '+inf', 'LIMIT', 0, NAMES_MAX)
local found = { names }
for at = 2, #KEYS do found[at] = redis.call('EXISTS', KEYS[at]) == 1 and read('HMGET', KEYS[at], names) or false end
return found
