-- A replay is a new job that continues a finished one. It inherits that job's checkpoints (stored step results) and
-- signals (messages to the job). This script stores them before the replay is enqueued.
-- If the enqueue is then rejected, the client calls it again without checkpoints or signals, which deletes them.
--
--! keys: definitions steps step_index
--! more args: one or more parts. A part has the id of a replay, the number of its checkpoints and that of its signals.
--!   Then per checkpoint, its number, the number of the signal that it consumed (or empty) and its data. Then per
--!   signal, its deduplication key, its name as JSON and its value
--! returns: the number of parts that were applied. A part is ignored if its replay already exists

local permissions = require('lib/permissions')
local checkpoint_store = require('steps/checkpoint_store')
local step_cleanup = require('steps/step_cleanup')

local ARGS_PER_SIGNAL = 3

-- Redis does not roll back a script that fails, so these checks come before the first write.
local parts, position = {}, 1
while position <= #ARGV do
  local checkpoint_count, signal_count = tonumber(ARGV[position + 1] or ''), tonumber(ARGV[position + 2] or '')
  if not (checkpoint_count and signal_count) or checkpoint_count < 0 or signal_count < 0 then break end
  local part = { id = ARGV[position], first_checkpoint = position + 3, checkpoint_count = checkpoint_count }
  part.first_signal = part.first_checkpoint + checkpoint_count * ArgCount.CHECKPOINT
  part.last = part.first_signal + signal_count * ARGS_PER_SIGNAL - 1
  checkpoint_store.check(ARGV, part.first_checkpoint, checkpoint_count)
  if redis.call('HEXISTS', Key.definitions, part.id) == 0 then parts[#parts + 1] = part end
  position = part.last + 1
end
if position ~= #ARGV + 1 then return redis.error_reply('HOLDFAST_ARGUMENTS job_inherit') end
AssertType.sorted_set(Key.step_index)
permissions.check(Key.definitions, permissions.MOVE_COMMANDS)

-- The store buffers the checkpoints (`record`) and the signals until `save`. Two callers may have sent the same replay,
-- so this table has the signals that are only buffered so far.
local is_buffered = {}

local function add(part)
  local id = part.id
  checkpoint_store.record(id, ARGV, part.first_checkpoint, part.checkpoint_count)
  for first = part.first_signal, part.last, ARGS_PER_SIGNAL do
    local signal_key, name, value = unpack(ARGV, first, first + ARGS_PER_SIGNAL - 1)
    local key_digest = redis.sha1hex(signal_key)
    local field = StepFieldName.of(StepField.SEEN_KEY, key_digest, id)
    local is_resent = is_buffered[field] or redis.call('HEXISTS', Key.steps, field) == 1
    if not is_resent then checkpoint_store.signal(checkpoint_store.open(id), name .. '\n' .. value, key_digest) end
    is_buffered[field] = true
  end
end

for _, part in ipairs(parts) do
  if part.last < part.first_checkpoint then
    step_cleanup.drop({ part.id })
  else
    add(part)
  end
end
checkpoint_store.save()
return #parts
