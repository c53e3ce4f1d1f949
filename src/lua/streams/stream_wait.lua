-- Records that a consumer waits for events of this partition. Publishers send notifications only during that time.
--
--! keys: meta
--! args:
--!   wait_ms  how long the consumer waits
--! returns: 1

local clock = require('lib/clock')

local wait_end = clock.now + wait_ms
-- The comparison fails in a closed partition, whose marker must stay (see move_slot.lua).
if tonumber(redis.call('HGET', Key.meta, StreamMeta.AWAITED_UNTIL) or 0) < wait_end then
  redis.call('HSET', Key.meta, StreamMeta.AWAITED_UNTIL, Format.integer(wait_end))
end
return 1
