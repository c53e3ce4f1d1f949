--! keys: wake
--! args: limit
--! flags: allow-oom
--! returns: the number of wake-up tokens in the list
-- Wakes a worker, for cases in which the enqueue script could not do so itself.
--@include jobs/enqueue/wake_worker
return wake_one(tonumber(limit))
