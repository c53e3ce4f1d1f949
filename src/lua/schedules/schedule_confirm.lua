--! keys: schedule_looks schedule_jobs
--! args: ...3
--! flags: allow-oom
--! returns: the number of schedules that still have pending jobs
-- Removes pending jobs of schedules after they were enqueued. Each entry has three arguments: name, the remaining jobs
-- (or empty), and the retry delay in milliseconds.
--@include lib/now
redis.call('ZCARD', schedule_looks)
redis.call('HLEN', schedule_jobs)
for at = 1, #ARGV, 3 do
  local name, left = ARGV[at], ARGV[at + 1]
  if left == '' then
    redis.call('HDEL', schedule_jobs, name)
    redis.call('ZREM', schedule_looks, 'j' .. name)
  elseif redis.call('HEXISTS', schedule_jobs, name) == 1 then
    redis.call('HSET', schedule_jobs, name, left)
    redis.call('ZADD', schedule_looks, string.format('%.0f', now + ARGV[at + 2]), 'j' .. name)
  end
end
return redis.call('HLEN', schedule_jobs)
