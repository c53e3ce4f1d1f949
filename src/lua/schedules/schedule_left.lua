--! keys: schedule_looks schedule_jobs
--! args: retry_ms ...
--! flags: allow-oom
--! returns: the name and jobs of each entry that exists
-- Takes over pending jobs of schedules that another process did not enqueue. If this caller fails too, they become due
-- again after `retry_ms`.
--@include lib/now
--@include lib/batch
redis.call('ZCARD', schedule_looks)
redis.call('HLEN', schedule_jobs)
local reply = {}
for arg_index = args_read + 1, #ARGV do
  local name = ARGV[arg_index]
  local jobs = redis.call('HGET', schedule_jobs, name)
  if jobs then
    redis.call('ZADD', schedule_looks, string.format('%.0f', now + retry_ms), 'j' .. name)
    add(reply, name, jobs)
  else
    redis.call('ZREM', schedule_looks, 'j' .. name)
  end
end
return reply
