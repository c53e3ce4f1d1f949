-- Records that a new job, a replay, continues a finished job, so that later signals can be forwarded to the replay.
-- The replay is listed once before it is enqueued, and a second time to confirm that it was stored.
--
--! keys: definitions steps step_index dlq
--! args:
--!   id  the finished job
--!   replay_id
--!   times  how often to list the replay: 1 or 2
--! returns: the job's signal count, or -1 if the job does not exist

local permissions = require('lib/permissions')
local checkpoint_store = require('steps/checkpoint_store')

-- Redis does not roll back a script that fails, so these checks come before the first write.
AssertType.sorted_set(Key.step_index)
permissions.check(Key.definitions, permissions.MOVE_COMMANDS)
if redis.call('HEXISTS', Key.definitions, id) == 0 then return -1 end
local is_dead = redis.call('ZSCORE', Key.dlq, id)

local header = checkpoint_store.open(id) -- the job's parsed `StepHeader`. `save` stores any change to it
local missing = tonumber(times)
for _, known_id in ipairs(header.replay_ids) do
  if known_id == replay_id then missing = missing - 1 end
end
for _ = 1, missing do
  table.insert(header.replay_ids, replay_id)
end
if missing > 0 then checkpoint_store.save() end
-- This score marks a replayed dead letter (see count_replayed.lua).
if is_dead and times == '2' and not header.is_corrupt then redis.call('ZADD', Key.step_index, Time.NEVER, id) end
return header.signal_count
