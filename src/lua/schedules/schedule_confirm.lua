--! keys: schedule_looks schedule_jobs
--! args: ...3
--! flags: allow-oom
--! returns: the number of schedules that still have pending jobs
-- Removes pending jobs of schedules after they were enqueued. Each entry has three arguments: name, the remaining jobs
-- (or empty), and the retry delay in milliseconds.
-- See schedule_change.lua for the keys.
--@include lib/now
redis.call('ZCARD', schedule_looks)
redis.call('HLEN', schedule_jobs)
for arg_index = 1, #ARGV, 3 do
  local name, remaining_jobs, retry_ms = unpack(ARGV, arg_index, arg_index + 2)
  if remaining_jobs == '' then
    redis.call('HDEL', schedule_jobs, name)
    redis.call('ZREM', schedule_looks, 'j' .. name)
  elseif redis.call('HEXISTS', schedule_jobs, name) == 1 then
    redis.call('HSET', schedule_jobs, name, remaining_jobs)
    redis.call('ZADD', schedule_looks, string.format('%.0f', now + retry_ms), 'j' .. name)
  end
end
return redis.call('HLEN', schedule_jobs)
