-- Finds where to forward a signal that was sent to a finished job: to its replays, the new jobs that continue its work.
--
--! keys: steps
--! args:
--!   id          the finished job
--!   signal_key  the signal's deduplication key
--! returns: one flat list
--!   is_duplicate  1 if the job has already received a signal with that key, else 0
--!   replay_ids    one value per replay, oldest first
--! flags: no-writes
--@include steps/checkpoint_header

local reply = { redis.call('HEXISTS', Key.steps, StepField.SEEN_KEY .. redis.sha1hex(signal_key) .. ' ' .. id) }
-- The job's `StepHeader` has no field for replays. Its last field, `awaited_names`, has a line per signal name that the
-- job waited for, and signal_forward.lua appends a line per replay. `REPLAY_PREFIX` tells those lines from the names.
local header = parse_checkpoint_header(id, redis.call('HGET', Key.steps, StepField.HEADER .. id))
for replay_id in string.gmatch(header.awaited_names, StepHeader.REPLAY_PREFIX .. '([^\n]+)') do
  reply[#reply + 1] = replay_id
end
return reply
