-- Records in the namespace's list of queues that a queue is in use. It also returns the setting of the feed, the
-- stream of job events, because each queue needs its own copy of that setting.
--
--! keys: queues feed
--! args:
--!   queue
--! returns: the namespace's `FeedMode`, which the caller applies to the queue
--! flags: allow-oom

local clock = require('lib/clock')

-- For the namespace, `Key.feed` holds no events. It is a sorted set whose members are the settings that are on.
local feed_mode = FeedMode.OFF
if redis.call('ZSCORE', Key.feed, FeedSetting.ENABLED) then
  feed_mode = redis.call('ZSCORE', Key.feed, FeedSetting.ALL_CHANGES) and FeedMode.ALL_CHANGES or FeedMode.FINISHED_JOBS
end
-- Clients reread the lists of topics and dependencies only when this list changes, so the time must always advance.
local previous = tonumber(redis.call('ZSCORE', Key.queues, queue)) or 0
redis.call('ZADD', Key.queues, Format.integer(math.max(clock.now, previous + 1)), queue)
return feed_mode
