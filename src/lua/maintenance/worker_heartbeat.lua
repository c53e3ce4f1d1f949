--! keys: workers beats schedule_looks
--! args: max_age_ms ...2
--! flags: allow-oom
--! returns: the number of registered workers, and ms until the next schedule check or empty
-- Records worker heartbeats, and removes a bounded number of workers whose last heartbeat is too old. The keys expire
-- when no worker is left. The arguments after the first are pairs of a worker id and its record.
--@include lib/now
redis.call('HLEN', workers)
redis.call('ZCARD', beats)
local next_schedule_check = redis.call('ZRANGE', schedule_looks, 0, 0, 'WITHSCORES')[2]
local function remove_workers(min_time, max_time)
  local worker_ids = redis.call('ZRANGEBYSCORE', beats, min_time, max_time, 'LIMIT', 0, 100)
  if #worker_ids == 0 then return end
  redis.call('HDEL', workers, unpack(worker_ids))
  redis.call('ZREM', beats, unpack(worker_ids))
end
remove_workers('-inf', string.format('(%.0f', now - max_age_ms))
-- A heartbeat far in the future means that the clock was set back. Live workers will send a new one soon.
remove_workers(string.format('(%.0f', now + max_age_ms), '+inf')
for arg_index = args_read + 1, #ARGV, 2 do
  redis.call('HSET', workers, ARGV[arg_index], ARGV[arg_index + 1])
  redis.call('ZADD', beats, string.format('%.0f', now), ARGV[arg_index])
end
local key_ttl_ms = string.format('%.0f', 2 * max_age_ms)
redis.call('PEXPIRE', workers, key_ttl_ms)
redis.call('PEXPIRE', beats, key_ttl_ms)
return {
  redis.call('ZCARD', beats),
  next_schedule_check and string.format('%.0f', math.max(0, next_schedule_check - now)) or '',
}
