-- Checks the type of every key of a queue before any write, because Redis does not roll back a script that fails. Most
-- of these keys usually do not exist, and one EXISTS covers them all.
--
-- The checks also record which features the queue uses, so that later code can skip the others: `has_steps` below, and
-- in `dedupe_state` (free_keys.lua), `has_keys` for deduplication and `has_sequences` for sequences. A sequence is a
-- group of jobs that run one at a time, in order.
--@include lib/check_claim_keys lib/permissions deduplication/free_keys

local OPTIONAL_HASHES = {
  Key.idempotency_owners, Key.idempotency_keys, Key.dedupe, Key.failures, Key.retry_settings, Key.history, Key.outputs,
  Key.progress, Key.logs, Key.concurrency_keys, Key.steps,
}
local OPTIONAL_SETS =
  { Key.completed, Key.cancelled, Key.dlq, Key.job_expiry, Key.output_expiry, Key.parked, Key.step_index }
-- Whether any job has checkpoints, signals or live output.
local has_steps = false

-- `command` reads the size of a key, and fails for a key of another type. Sets `dedupe_state.has_keys` and `has_steps`.
local function check_optional_keys(command, keys)
  if redis.call('EXISTS', unpack(keys)) == 0 then return end
  for _, key in ipairs(keys) do
    local exists = redis.call(command, key) > 0
    if exists and key == Key.dedupe then dedupe_state.has_keys = true end
    if exists and key == Key.steps then has_steps = true end
  end
end

-- Checks the keys. Returns the queue's settings from `Key.meta`, which the checks need too.
local function check_keys_and_read_meta()
  AssertType.hash(Key.definitions)
  AssertType.list(Key.fifo)
  check_optional_keys('HLEN', OPTIONAL_HASHES)
  check_optional_keys('ZCARD', OPTIONAL_SETS)
  local meta = check_claim_keys_and_read_meta()
  if meta.has_sequences then
    AssertType.hash(Key.sequence_positions)
    -- Releasing the next job of a sequence needs these two commands. Sending them now checks both the key's type and
    -- the ACL permissions, so their results are not used.
    redis.call('ZRANGEBYLEX', Key.sequences, '-', '-')
    redis.call('ZSCORE', Key.sequences, '')
    dedupe_state.has_sequences = true
  end
  -- Finishing a job can release the job that waits for its deduplication key, or the next job of its sequence.
  if dedupe_state.has_keys or meta.has_sequences then check_permissions(Key.meta, MOVE_COMMANDS) end
--@if dependencies
  -- Finishing a parent can move its children, so this variant may send any command that moves a job.
  if meta.has_dependencies then check_permissions(Key.meta, MOVE_COMMANDS) end
--@else
  -- This variant would finish parents without notifying their children. The client retries with the other variant.
  if meta.has_dependencies then
    error({ err = ScriptError.HAS_DEPENDENCIES .. ' the queue has jobs with dependencies' })
  end
--@end
  return meta
end
