--! keys: lanes feed
--! args: queue
--! flags: allow-oom
--! returns: 0 if the feed is disabled, 1 if it records finished jobs, 2 if it records all state changes
-- Records in the namespace's registry that a queue is in use.
--@include lib/now
local feed_mode = 0
if redis.call('ZSCORE', feed, 'on') then feed_mode = redis.call('ZSCORE', feed, 'moves') and 2 or 1 end
redis.call('ZADD', lanes, string.format('%.0f', now), queue)
return feed_mode
