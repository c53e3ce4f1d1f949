--! keys: schedule_looks schedule_jobs
--! args: again_ms ...
--! flags: allow-oom
--! returns: name and jobs of those that are there
-- Takes up jobs of schedules that somebody has not enqueued; others do so again if this caller does not either.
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
