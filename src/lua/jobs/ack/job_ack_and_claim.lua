--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed dedupe failures terms
--!   history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked key_order
--!   key_state key_expiry
--! args: limit worker nonce lease_ms ordinal update_count unretained_count retained_groups other_count ...
--! topic_fast_path: topics/ack_fast_path
--! flags: allow-oom
--! returns: ack results, then the claim (see jobs/claim/claim_and_reply.lua) with two more flags: w, a client waits for
--!   results; o, a follow-up was released
-- Applies final job updates and acks, then claims up to `limit` jobs (-1: no claim).
--
-- Four sections follow the named arguments, and `ackAndClaimArguments` in backends/redis/jobs/ack.ts encodes them: job
-- updates (apply_updates.lua), completions that are not retained (ack.lua), groups of retained completions
-- (ack_retained.lua), and all other acks (ack_other_arguments.lua).
--@include lib/now
--@include lib/batch
--@include jobs/ack/apply_updates
--@include jobs/ack/ack_retained
--@include jobs/ack/ack_other
--@include lib/check_keys
--@if topic
--@include topics/claim_heads
--@else
--@include jobs/claim/claim_and_reply
--@end

-- Validate all arguments before any write. An unretained completion has 2 arguments, a retained group has 3 and then 4
-- per job, and any other ack has 10. `args_read` is the number of arguments that the decoders have consumed.
local update_arguments = update_count ~= '0' and count_update_arguments(tonumber(update_count)) or 0
local other_acks_offset = args_read + update_arguments + unretained_count * 2
for _ = 1, tonumber(retained_groups) do
  other_acks_offset = other_acks_offset + 3 + 4 * ARGV[other_acks_offset + 3]
end
if #ARGV ~= other_acks_offset + other_count * 10 then
  return redis.error_reply('HOLDFAST_ARGUMENTS job_ack_and_claim')
end
local updates_offset = args_read
args_read = other_acks_offset
local other_acks = read_other_acks(tonumber(other_count))
args_read = updates_offset
local paused, placeholder_count, limits_text, waited_until = check_keys()
--@if dependencies
-- A queue that has only the feed takes unretained completions. They lack the output that a parent must store for its
-- children, so the client sends them again as retained completions if the queue has gained dependencies.
-- @guard redis-feed-ack-refuses-dependencies
if unretained_count ~= '0' and redis.call('EXISTS', parents, waits) > 0 then
  return redis.error_reply('HOLDFAST_LINKED the queue has jobs with dependencies')
end
--@end
-- Parse the limits now, so that corrupt limits fail the call before any write.
if limits_text then limited_claims(limits_text) end
local is_plain_fifo = not (#other_acks > 0 or has_secondary_sets or has_ready or placeholder_count > 0 or limits_text)
check_permissions(meta, is_plain_fifo and PLAIN_MOVE_COMMANDS or MOVE_COMMANDS)

if update_arguments > 0 then apply_updates(tonumber(update_count)) end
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
write('ZREM', leases, completed_leases)
-- The third element of the reply holds the flags.
if waited_until > now then reply[3] = reply[3] .. 'w' end
if dedupe_state.has_released then reply[3] = reply[3] .. 'o' end
return reply
