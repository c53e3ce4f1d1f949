--! keys: meta defs parents waits dedupe throttles stepped feed
--! args:
--! flags: allow-oom
--! returns: 1 if nothing of the queue remains
-- Deletes the remaining keys of a queue that has no jobs, dependencies, throttle periods, policy, unrelayed feed
-- events or data for maintenance to delete, and that is not a topic.
local pause, limits_text, enqueue_rate, partitions =
  unpack(redis.call('HMGET', meta, 'paused', 'limits', 'gate', 'partitions'))
if pause or limits_text or enqueue_rate or partitions then return 0 end
if redis.call('EXISTS', defs, parents, waits, throttles, stepped) > 0 then return 0 end
if redis.call('EXISTS', feed) == 1 and redis.call('XLEN', feed) > 0 then return 0 end
redis.call('DEL', meta, dedupe, feed)
return 1
