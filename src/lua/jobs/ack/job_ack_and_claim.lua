-- Applies final job updates and acks, then claims jobs. A busy worker needs only this call.
--
--! keys: JOB_KEYS key_order key_state key_expiry
--! args:
--!   limit             the most jobs to claim (see `ClaimLimit`, and claim_heads.lua for a topic)
--!   worker            the worker's id
--!   nonce             identifies the claim, so that a resend can find its jobs
--!   lease_ms          the duration of the new leases
--!   ordinal           the number in the first claimed job's token
--!   update_count      the number of job updates (apply_updates.lua)
--!   unretained_count  the number of completions that delete their job (ack.lua)
--!   retained_groups   the number of groups of retained completions (ack_retained.lua)
--!   other_count       the number of other acks (ack_other.lua)
--! more args: those four sections, in that order. backends/redis/jobs/ack.ts encodes them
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

-- Validate all arguments before any write. `args_read` is the number of arguments that the decoders have consumed.
local update_arguments = update_count ~= '0' and count_update_arguments(tonumber(update_count)) or 0
local other_acks_offset = args_read + update_arguments + unretained_count * ArgCount.UNRETAINED_ACK
for _ = 1, tonumber(retained_groups) do
  -- The header of a group ends with its number of jobs.
  other_acks_offset = other_acks_offset
    + ArgCount.GROUP_HEADER
    + ArgCount.RETAINED_ACK * ARGV[other_acks_offset + ArgCount.GROUP_HEADER]
end
if #ARGV ~= other_acks_offset + other_count * ArgCount.OTHER_ACK then
  return redis.error_reply('HOLDFAST_ARGUMENTS job_ack_and_claim')
end
local updates_offset = args_read
args_read = other_acks_offset
local other_acks = read_other_acks(tonumber(other_count))
args_read = updates_offset

-- `placeholder_count` is the number of entries that removed jobs have left in `Key.fifo`.
local paused, placeholder_count, limits_text, awaited_until = check_keys_and_read_meta()
--@if dependencies
-- A queue that has only the feed takes unretained completions. They lack the output that a parent must store for its
-- children, so the client sends them again as retained completions if the queue has gained dependencies.
-- @guard redis-feed-ack-refuses-dependencies
if unretained_count ~= '0' and redis.call('EXISTS', Key.parents, Key.blocked_children) > 0 then
  return redis.error_reply(ScriptError.HAS_DEPENDENCIES .. ' the queue has jobs with dependencies')
end
--@end
-- Parse the limits now, so that corrupt limits fail the call before any write.
if limits_text then limited_claims(limits_text) end
local is_plain_fifo = not (#other_acks > 0 or has_secondary_sets or has_ready or placeholder_count > 0 or limits_text)
check_permissions(Key.meta, is_plain_fifo and PLAIN_MOVE_COMMANDS or MOVE_COMMANDS)

if update_arguments > 0 then apply_updates(tonumber(update_count)) end
-- The updates may have consumed signals, and the acks may delete the rest.
local unread_signals = has_steps and find_unread_signals()
ack_unretained(tonumber(unretained_count))
for _ = 1, tonumber(retained_groups) do
  ack_retained()
end
for _, ack in ipairs(other_acks) do
  ack_results[#ack_results + 1] = ack_other(ack)
end

-- These acks may have put jobs back into any of the waiting keys.
if #other_acks > 0 or dedupe_state.has_released then
  has_secondary_sets, has_ready = true, true
end
local reply = claim_and_reply(table.concat(ack_results), paused, placeholder_count, limits_text)
batch_write('ZREM', Key.leases, completed_leases)
if awaited_until > now then reply[ReplyIndex.FLAGS] = reply[ReplyIndex.FLAGS] .. ClaimFlag.RESULTS_AWAITED end
if dedupe_state.has_released then reply[ReplyIndex.FLAGS] = reply[ReplyIndex.FLAGS] .. ClaimFlag.JOB_UNBLOCKED end
if unread_signals and #unread_signals > 0 then
  -- A nil would end the reply.
  reply[ReplyIndex.THROTTLE] = reply[ReplyIndex.THROTTLE] or false
  reply[ReplyIndex.UNREAD_SIGNALS] = unread_signals
end
return reply
