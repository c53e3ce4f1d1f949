--! keys: meta defs parents waits feed
--! args:
--! flags: allow-oom
--! returns: 1 when nothing of the lane is left
-- Removes what a lane without jobs, links and a policy still has, unless it is a topic, or has something to tell the feed.
local policy = redis.call('HMGET', meta, 'paused', 'limits', 'gate', 'partitions')
if redis.call('EXISTS', defs, parents, waits) > 0 or policy[1] or policy[2] or policy[3] or policy[4] then return 0 end
if redis.call('EXISTS', feed) == 1 and redis.call('XLEN', feed) > 0 then return 0 end
redis.call('DEL', meta, feed)
return 1
