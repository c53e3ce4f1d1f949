--! keys: lanes feed
--! args: lane
--! flags: allow-oom
--! returns: 1 while the ends of jobs are told to the feed, 2 while their moves are too
-- Notes in the registry of the namespace that a lane is in use.
--@include lib/now
local fed = redis.call('ZSCORE', feed, 'on') and (redis.call('ZSCORE', feed, 'moves') and 2 or 1) or 0
redis.call('ZADD', lanes, string.format('%.0f', now), lane)
return fed
