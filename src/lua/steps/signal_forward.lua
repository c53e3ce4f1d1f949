-- Records that new jobs, replays, continue finished jobs, so that later signals can be forwarded to the replays.
-- A replay is listed once before it is enqueued, and a second time to confirm that it was stored.
--
--! keys: definitions steps step_index dlq
--! args:
--!   times  how often to list each replay: 1 or 2
--! args per job:
--!   id  the finished job
--!   replay_id
--! returns: per job, its signal count, or -1 if the job does not exist

local bulk = require('lib/bulk')
local permissions = require('lib/permissions')
local checkpoint_store = require('steps/checkpoint_store')

-- Redis does not roll back a script that fails, so these checks come before the first write.
AssertType.sorted_set(Key.step_index)
permissions.check(Key.definitions, permissions.MOVE_COMMANDS)

local replayed_members = {}

local function list_replay(id, replay_id)
  if redis.call('HEXISTS', Key.definitions, id) == 0 then return -1 end
  local is_dead = times == '2' and redis.call('ZSCORE', Key.dlq, id)
  local header = checkpoint_store.open(id) -- the job's parsed `StepHeader`. `save` stores any change to it
  local missing = tonumber(times)
  for _, known_id in ipairs(header.replay_ids) do
    if known_id == replay_id then missing = missing - 1 end
  end
  for _ = 1, missing do
    table.insert(header.replay_ids, replay_id)
  end
  -- This score marks a replayed dead letter (see count_replayed.lua).
  if is_dead and not header.is_corrupt then bulk.add_pair(replayed_members, Time.NEVER, id) end
  return header.signal_count
end

local signal_counts = {}
for first = args_read + 1, #ARGV, 2 do
  signal_counts[#signal_counts + 1] = list_replay(ARGV[first], ARGV[first + 1])
end
checkpoint_store.save()
bulk.write('ZADD', Key.step_index, replayed_members)
return signal_counts
