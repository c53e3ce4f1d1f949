--! keys: workers beats schedule_looks
--! args: forget_ms ...2
--! flags: allow-oom
--! returns: the number of registered workers, and ms until the next schedule check or empty
-- Records worker heartbeats, and removes a bounded number of workers whose last heartbeat is too old. The keys expire
-- when no worker is left.
--@include lib/now
redis.call('HLEN', workers)
redis.call('ZCARD', beats)
local first = redis.call('ZRANGE', schedule_looks, 0, 0, 'WITHSCORES')[2]
local function forget(from, to)
  local old = redis.call('ZRANGEBYSCORE', beats, from, to, 'LIMIT', 0, 100)
  if #old == 0 then return end
  redis.call('HDEL', workers, unpack(old))
  redis.call('ZREM', beats, unpack(old))
end
forget('-inf', string.format('(%.0f', now - forget_ms))
-- A heartbeat far in the future means that the clock was set back. Live workers will send a new one soon.
forget(string.format('(%.0f', now + forget_ms), '+inf')
for at = args_read + 1, #ARGV, 2 do
  redis.call('HSET', workers, ARGV[at], ARGV[at + 1])
  redis.call('ZADD', beats, string.format('%.0f', now), ARGV[at])
end
local gone_ms = string.format('%.0f', 2 * forget_ms)
redis.call('PEXPIRE', workers, gone_ms)
redis.call('PEXPIRE', beats, gone_ms)
return { redis.call('ZCARD', beats), first and string.format('%.0f', math.max(0, first - now)) or '' }
