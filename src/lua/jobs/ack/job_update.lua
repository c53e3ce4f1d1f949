--! keys: defs run progress logs steps stepped
--! args: update_count ...
--! flags: allow-oom
--! returns: one letter per update: a applied, l lease lost, g gone
-- Stores the progress, log lines, step checkpoints and live output of running jobs.
--@include jobs/ack/apply_updates
--@include lib/permissions
local update_arguments, writes_steps = count_update_arguments(tonumber(update_count))
if #ARGV ~= args_read + update_arguments then return redis.error_reply('HOLDFAST_ARGUMENTS job_update') end
redis.call('HLEN', defs)
redis.call('HLEN', run)
redis.call('HLEN', progress)
redis.call('HLEN', logs)
if writes_steps then
  redis.call('HLEN', steps)
  redis.call('ZCARD', stepped)
  check_permissions(defs, { 'HSET', 'HDEL', 'ZADD', 'ZREM' })
end
return apply_updates(tonumber(update_count))
