--! keys: schedule_looks schedule_jobs
--! args: again_ms ...
--! flags: allow-oom
--! returns: the name and jobs of each entry that exists
-- Takes over pending jobs of schedules that another process did not enqueue. If this caller fails too, they become due
-- again after `again_ms`.
--@include lib/now
redis.call('ZCARD', schedule_looks)
redis.call('HLEN', schedule_jobs)
local found = {}
for at = args_read + 1, #ARGV do
  local name = ARGV[at]
  local jobs = redis.call('HGET', schedule_jobs, name)
  if jobs then
    redis.call('ZADD', schedule_looks, string.format('%.0f', now + again_ms), 'j' .. name)
    found[#found + 1] = name
    found[#found + 1] = jobs
  else
    redis.call('ZREM', schedule_looks, 'j' .. name)
  end
end
return found
