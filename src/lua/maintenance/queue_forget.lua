--! keys: lanes
--! args: queue cutoff
--! flags: allow-oom
--! returns: 1 if the queue was last registered at `cutoff` or earlier, and is now removed
-- Removes a queue from the registry, unless it has been registered again meanwhile.
local registered_at = redis.call('ZSCORE', lanes, queue)
if not registered_at or tonumber(registered_at) > tonumber(cutoff) then return 0 end
return redis.call('ZREM', lanes, queue)
