--@include lib/check_claim_keys
--@include lib/permissions
--@include deduplication/free_keys
-- Checks the type of every key of a queue before any write, because Redis does not roll back a script that fails. Most
-- of these keys usually do not exist, and one EXISTS covers them all.
local OPTIONAL_HASHES =
  { idempotency, keyed, dedupe, failures, terms, history, outputs, progress, logs, concurrency, steps }
local OPTIONAL_SETS = { completed, cancelled, dlq, keep, keep_outputs, parked, stepped }

local function check_each(command, keys)
  if redis.call('EXISTS', unpack(keys)) == 0 then return end
  for _, key in ipairs(keys) do
    if redis.call(command, key) > 0 and key == dedupe then dedupe_state.exists = true end
  end
end

-- Returns the first four results of `check_claim_keys`.
local function check_keys()
  redis.call('HLEN', defs)
  redis.call('LLEN', fifo)
  check_each('HLEN', OPTIONAL_HASHES)
  check_each('ZCARD', OPTIONAL_SETS)
  local paused, placeholder_count, limits_text, waited_until, has_dependencies = check_claim_keys()
  -- Finishing a job can release its follow-up, the job that waits to take over its deduplication key.
  if dedupe_state.exists then check_permissions(meta, MOVE_COMMANDS) end
--@if dependencies
  -- Finishing a parent can move its children, so this variant may send any command that moves a job.
  if has_dependencies then check_permissions(meta, MOVE_COMMANDS) end
--@else
  -- This variant would finish parents without notifying their children. The client retries with the other variant.
  if has_dependencies then error({ err = 'HOLDFAST_LINKED the queue has jobs with dependencies' }) end
--@end
  return paused, placeholder_count, limits_text, waited_until
end
