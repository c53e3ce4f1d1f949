--! keys: defs run progress logs steps stepped
--! args: notes ...
--! flags: allow-oom
--! returns: one letter a note: a applied, l lease lost, g gone
-- Stores how far running jobs are, what they log, and the records of their steps.
--@include jobs/ack/apply_updates
--@include lib/permissions
local noted, has_records = note_arguments(tonumber(notes))
if #ARGV ~= args_read + noted then return redis.error_reply('HOLDFAST_ARGUMENTS job_update') end
redis.call('HLEN', defs)
redis.call('HLEN', run)
redis.call('HLEN', progress)
redis.call('HLEN', logs)
if has_records then
  redis.call('HLEN', steps)
  redis.call('ZCARD', stepped)
  permit(defs, { 'HSET', 'HDEL', 'ZADD', 'ZREM' })
end
return take_notes(tonumber(notes))
