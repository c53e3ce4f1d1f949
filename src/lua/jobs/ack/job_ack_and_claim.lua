-- Stores the last updates of a worker's jobs, acknowledges (acks) how their attempts ended, and claims new jobs. A busy
-- worker needs only this call. Redis does not roll back a script that fails, so all checks come before the first write.
--
--! keys: JOB_KEYS key_order key_state key_expiry entities entity_index outbox
--! args:
--!   limit             the most jobs to claim (see `ClaimLimit`, and claim_heads.lua for a topic)
--!   worker            the worker's id
--!   nonce             identifies the claim, so that a resend can find its jobs
--!   lease_ms          the duration of the new leases
--!   ordinal           the number that ends the first claimed job's fencing token. Later jobs count up from it
--!   update_count      the number of job updates (apply_updates.lua)
--!   unretained_count  the number of completions that delete their job (ack.lua)
--!   retained_groups   the number of groups of retained completions (ack_retained.lua)
--!   other_count       the number of other acks (ack_other.lua)
--! more args: those four sections, in that order, then any effects: the entity writes and enqueues that are stored
--!   together with a completion (completion_effects.lua). backends/redis/jobs/ack.ts encodes them
--! returns:
--!   ack_codes  an `AckCode` per ack
--!   now_us     the server's time
--!   flags      any number of `ClaimFlag`
--!   next_due   when a job is due or the pause ends, or empty
--!   ids        the claimed jobs. Three lists in the same order follow: definitions, previous run records and retry
--!              settings. The last two are empty if no job has run before
--!   throttle   a `ThrottleCode`, if a limit stopped the claim
--!   signals    the unread signals of the completed jobs, if any (unread_signals.lua)
--! topic_fast_path: topics/ack_fast_path
--! flags: allow-oom
--@include lib/now lib/batch jobs/ack/apply_updates jobs/ack/ack_retained jobs/ack/ack_other lib/check_keys
--@include steps/unread_signals
--@if topic
--@include topics/claim_heads
--@else
--@include jobs/claim/claim_and_reply
--@end

-- The state that this script shares with its includes, by owner:
-- - The loader: `args_read` is the position of the last argument read. Reading updates or completions advances it.
-- - ack.lua: each ack adds its code to `ack_results`, and each completion adds its job's id to `completed_leases`.
-- - check_keys.lua: `has_ready`, `has_secondary_sets` and `has_steps` are false if those keys are empty, which lets
--   later steps skip them.
-- - free_keys.lua: `dedupe_state.has_released` becomes true if a finished job unblocks the next job with its key.

-- Returns the position of the last argument of the completions, which follow position `offset`.
local function skip_completions(offset)
  offset = offset + unretained_count * ArgCount.UNRETAINED_ACK
  for _ = 1, tonumber(retained_groups) do
    offset = offset + ArgCount.GROUP_HEADER
    local job_count = ARGV[offset] -- the last field of the header
    offset = offset + job_count * ArgCount.RETAINED_ACK
  end
  return offset
end

-- Returns an `AckCode` per ack. The completions read their own arguments, and add their codes to `ack_results`.
local function apply_acks(other_acks)
  local had_ready = has_ready
  if unretained_count ~= '0' then ack_unretained(tonumber(unretained_count)) end
  for _ = 1, tonumber(retained_groups) do
    ack_retained()
  end
  for _, ack in ipairs(other_acks) do
    ack_results[#ack_results + 1] = ack_other(ack)
  end
  -- An unblocked job normally wakes an idle worker. With sequences (jobs that run one at a time per key), nearly every
  -- call unblocks a job, so the wake-up is skipped if jobs were ready before: those have woken the workers already.
  dedupe_state.needs_wake_up = dedupe_state.has_released and not (dedupe_state.has_sequences and had_ready)
  -- Jobs may have been put back into the queue, so the claim cannot skip the keys that were empty before.
  if #other_acks > 0 or dedupe_state.has_released then
    has_secondary_sets, has_ready = true, true
  end
  return table.concat(ack_results)
end

-- Decode the arguments.
local updates = read_updates(tonumber(update_count))
local completions_end = skip_completions(args_read)
local effects_offset = completions_end + other_count * ArgCount.OTHER_ACK
if #ARGV < effects_offset or (#ARGV - effects_offset) % ArgCount.EFFECT ~= 0 then
  return redis.error_reply('HOLDFAST_ARGUMENTS job_ack_and_claim')
end
local other_acks = read_other_acks(completions_end, effects_offset)

-- Check the queue.
local meta = check_keys_and_read_meta()
--@if dependencies
-- This variant serves queues with dependencies, and also queues that only write the job event feed. A client that knows
-- only of the feed still sends unretained completions, which carry no output. A parent must store its output for its
-- children, so if the queue has dependencies, this error makes the client resend the completions with their outputs.
-- @guard redis-feed-ack-refuses-dependencies
if unretained_count ~= '0' and redis.call('EXISTS', Key.parents, Key.blocked_children) > 0 then
  return redis.error_reply(ScriptError.HAS_DEPENDENCIES .. ' the queue has jobs with dependencies')
end
--@end
local apply_effects = nil
if #ARGV > effects_offset then
  -- Included here, so that other calls do not pay for creating its functions.
--@include entities/completion_effects
  apply_effects = prepare_effects(effects_offset + 1)
end
if meta.limits_text then check_limits(meta.limits_text) end
-- Each permission check takes time, so completions in a plain FIFO queue check only the commands that they need.
local is_plain_fifo = not (has_secondary_sets or has_ready or meta.placeholder_count > 0 or meta.limits_text)
check_permissions(Key.meta, is_plain_fifo and #other_acks == 0 and { 'ZADD', 'LTRIM', 'HSET', 'ZREM' } or MOVE_COMMANDS)

-- Write. Unread signals are collected after the updates, which consume signals, and before the acks, which delete them.
if #updates > 0 then apply_updates(updates) end
local unread_signals = has_steps and find_unread_signals()
local ack_codes = apply_acks(other_acks)
if apply_effects then apply_effects(ack_results) end
local reply = claim_and_reply(ack_codes, meta)
-- Remove the old leases only after adding the new ones: Redis rebuilds an emptied sorted set in a slower encoding.
batch_write('ZREM', Key.leases, completed_leases)

-- Add the consequences of the acks to the reply.
if meta.awaited_until > now then reply[ReplyIndex.FLAGS] = reply[ReplyIndex.FLAGS] .. ClaimFlag.RESULTS_AWAITED end
if dedupe_state.needs_wake_up then reply[ReplyIndex.FLAGS] = reply[ReplyIndex.FLAGS] .. ClaimFlag.JOB_UNBLOCKED end
if unread_signals and #unread_signals > 0 then
  -- Redis cuts a reply off at its first nil, so fill the gap before the signals.
  reply[ReplyIndex.THROTTLE] = reply[ReplyIndex.THROTTLE] or false
  reply[ReplyIndex.UNREAD_SIGNALS] = unread_signals
end
return reply
