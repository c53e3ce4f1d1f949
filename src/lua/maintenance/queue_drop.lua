-- Deletes the remaining keys of an idle queue, unless the queue still has settings, job data or events.
--
--! keys: meta definitions parents blocked_children dedupe throttles step_index feed
--! returns: 1 if the keys were deleted, else 0
--! flags: allow-oom

-- Only a topic has a `Meta.GENERATION`, which is its partition count.
local pause, limits, enqueue_rate, is_topic =
  unpack(redis.call('HMGET', Key.meta, Meta.PAUSE, Meta.LIMITS, Meta.ENQUEUE_RATE, Meta.GENERATION))
if pause or limits or enqueue_rate or is_topic then return 0 end

local has_job_data =
  redis.call('EXISTS', Key.definitions, Key.parents, Key.blocked_children, Key.throttles, Key.step_index) > 0
if has_job_data then return 0 end

local has_undelivered_events = redis.call('EXISTS', Key.feed) == 1 and redis.call('XLEN', Key.feed) > 0
if has_undelivered_events then return 0 end

redis.call('DEL', Key.meta, Key.dedupe, Key.feed)
return 1
