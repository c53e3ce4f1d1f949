--! keys: series_names ...
--! args: since
--! flags: no-writes
--! returns: the names of which something was heard since then, then for each bucket their numbers, or nothing where it has none
-- Reads some buckets.
--@include lib/batch
local NAMES_MAX = 1001
local names = redis.call('ZRANGEBYSCORE', series_names, since, '+inf', 'LIMIT', 0, NAMES_MAX)
local found = { names }
for at = 2, #KEYS do found[at] = redis.call('EXISTS', KEYS[at]) == 1 and read('HMGET', KEYS[at], names) or false end
return found
