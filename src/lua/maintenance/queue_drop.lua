-- Deletes the remaining keys of an unused queue. A queue is in use if it is a topic, or has jobs, dependencies,
-- throttle periods, a policy, unrelayed feed events or data for maintenance to delete.
--
--! keys: meta definitions parents blocked_children dedupe throttles step_index feed
--! returns: 1 if the keys were deleted, else 0
--! flags: allow-oom

local pause, limits_text, enqueue_rate, partitions =
  unpack(redis.call('HMGET', Key.meta, Meta.PAUSE, Meta.LIMITS, Meta.ENQUEUE_RATE, Meta.GENERATION))
if pause or limits_text or enqueue_rate or partitions then return 0 end
if redis.call('EXISTS', Key.definitions, Key.parents, Key.blocked_children, Key.throttles, Key.step_index) > 0 then
  return 0
end
if redis.call('EXISTS', Key.feed) == 1 and redis.call('XLEN', Key.feed) > 0 then return 0 end
redis.call('DEL', Key.meta, Key.dedupe, Key.feed)
return 1
