--! keys: steps
--! args: id signal_key
--! flags: no-writes
--! returns: 1 when the job has seen the signal key, else 0; then the ids of the replays that continue the job, oldest
--!   first
-- Finds where to forward a signal that was sent to a finished job.
--@include steps/checkpoint_header
local reply = { redis.call('HEXISTS', steps, 'k' .. redis.sha1hex(signal_key) .. ' ' .. id) }
-- `signal_forward` stores each replay after the awaited signal names, as a line `><replay id>`.
for replay in string.gmatch(parse_checkpoint_header(id, redis.call('HGET', steps, 'h ' .. id)).awaits, '\n>([^\n]+)') do
  reply[#reply + 1] = replay
end
return reply
