-- Removes an unused queue from the namespace's list of queues, unless a producer has registered it again.
--
--! keys: queues
--! args:
--!   queue
--!   cutoff  the latest registration time that counts as unused
--! returns: 1 if the queue was removed, else 0
--! flags: allow-oom

local registered_at = redis.call('ZSCORE', Key.queues, queue)
if not registered_at or tonumber(registered_at) > tonumber(cutoff) then return 0 end
return redis.call('ZREM', Key.queues, queue)
