--! keys: lanes
--! args: queue before
--! flags: allow-oom
--! returns: 1 if the queue was last registered at `before` or earlier, and is now removed
-- Removes a queue from the registry, unless it has been registered again meanwhile.
local at = redis.call('ZSCORE', lanes, queue)
if not at or tonumber(at) > tonumber(before) then return 0 end
return redis.call('ZREM', lanes, queue)
