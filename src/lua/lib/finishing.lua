-- The start and the end of every script that can finish or delete jobs: `open_queue` and `reply`.
--
-- Such a script can write to any key of its queue, and Redis does not roll back a script that fails. All types are
-- therefore checked first. Most of the keys usually do not exist, and one EXISTS covers them all.

local permissions = require('lib/permissions')
local queue_state = require('lib/queue_state')
local child_side = Variant.DEPENDENCIES and require('dependencies/child_side')
local dependency_reply = Variant.DEPENDENCIES and require('dependencies/dependency_reply')
local feed_moves = Variant.DEPENDENCIES and require('streams/feed_moves')
local partition_queue = Variant.TOPIC and require('topics/partition_queue')

-- The most common keys come first, because a check ends when it has seen every key that exists.
local OPTIONAL_HASHES = {
  Key.outputs, Key.progress, Key.logs, Key.steps, Key.concurrency_keys, Key.failures, Key.retry_settings, Key.history,
  Key.dedupe, Key.idempotency_owners, Key.idempotency_keys,
}
local OPTIONAL_SETS =
  { Key.completed, Key.job_expiry, Key.step_index, Key.dlq, Key.parked, Key.cancelled, Key.output_expiry }

-- `command` reads the size of a key, and fails for a key of another type. Records which features are in use.
local function check_optional_keys(queue, command, keys)
  local unchecked_count = redis.call('EXISTS', unpack(keys))
  for _, key in ipairs(keys) do
    if unchecked_count == 0 then return end
    if redis.call(command, key) > 0 then
      unchecked_count = unchecked_count - 1
      if key == Key.dedupe then queue.has_dedupe_keys = true end
      if key == Key.steps then queue.has_steps = true end
    end
  end
end

-- Checks the keys, and returns the `queue` table (see queue_state.lua).
local function open_queue()
  local queue = queue_state.read()
  if Variant.TOPIC then partition_queue.check_keys() end
  AssertType.hash(Key.definitions)
  AssertType.list(Key.fifo)
  check_optional_keys(queue, 'HLEN', OPTIONAL_HASHES)
  check_optional_keys(queue, 'ZCARD', OPTIONAL_SETS)
  if queue.has_sequences then
    AssertType.hash(Key.sequence_positions)
    AssertType.sorted_set(Key.sequence_history)
    -- Releasing the next job of a sequence needs these two commands. Sending them now checks both the key's type and
    -- the ACL permissions, so their results are not used.
    redis.call('ZRANGEBYLEX', Key.sequences, '-', '-')
    redis.call('ZSCORE', Key.sequences, '')
  end
  -- Finishing a job can release the job that waits for its deduplication key, or the next job of its sequence.
  if queue.has_dedupe_keys or queue.has_sequences then permissions.check(Key.meta, permissions.MOVE_COMMANDS) end
  if Variant.DEPENDENCIES then
    child_side.check_keys()
    queue.move_feed = feed_moves.recorder
    -- Finishing a parent can move its children, so this variant may send any command that moves a job.
    if queue.has_dependencies then permissions.check(Key.meta, permissions.MOVE_COMMANDS) end
  elseif queue.has_dependencies then
    -- This variant would finish parents without notifying their children. The client retries with the other variant.
    error({ err = ScriptError.HAS_DEPENDENCIES .. ' the queue has jobs with dependencies' })
  end
  return queue
end

-- Does the last writes of the script's variant, and returns what the script must return.
local function reply(result)
  if Variant.TOPIC then partition_queue.fill_heads() end
  if Variant.DEPENDENCIES then return dependency_reply.extend(result) end
  return result
end

return { open_queue = open_queue, reply = reply }
