-- Finds where to forward a signal that was sent to a finished job.
--
--! keys: steps
--! args:
--!   id          the finished job
--!   signal_key  the signal's deduplication key
--! returns: 1 if the job has seen that key, else 0. Then the ids of the replays that continue the job, oldest first
--! flags: no-writes
--@include steps/checkpoint_header

local reply = { redis.call('HEXISTS', Key.steps, StepField.SEEN_KEY .. redis.sha1hex(signal_key) .. ' ' .. id) }
-- signal_forward stores the replays after the awaited signal names.
local header = parse_checkpoint_header(id, redis.call('HGET', Key.steps, StepField.HEADER .. id))
for replay in string.gmatch(header.awaited_names, StepHeader.REPLAY_PREFIX .. '([^\n]+)') do
  reply[#reply + 1] = replay
end
return reply
