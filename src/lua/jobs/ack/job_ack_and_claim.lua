--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed dedupe failures terms history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked key_order key_state key_expiry
--! args: limit worker nonce lease_ms ordinal update_count unretained_count retained_groups other_count ...
--! topic_fast_path: topics/ack_fast_path
--! flags: allow-oom
--! returns: ack results, then the claim (see jobs/claim/claim_and_reply.lua) with two more flags: w, a client waits for results; o, a follow-up was released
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
local update_arguments = update_count ~= '0' and count_update_arguments(tonumber(update_count)) or 0
local expected = args_read + update_arguments + unretained_count * 2
for _ = 1, tonumber(retained_groups) do expected = expected + 3 + 4 * ARGV[expected + 3] end
if #ARGV ~= expected + other_count * 10 then return redis.error_reply('HOLDFAST_ARGUMENTS job_ack_and_claim') end
local first_argument = args_read
args_read = expected
local other_acks = read_other_acks(tonumber(other_count))
args_read = first_argument
local paused, removed, limits, waited = check_keys()
if limits then limited_claims(limits) end
if #other_acks > 0 or has_later or has_ready or removed > 0 or limits then check_permissions(meta, MOVE_COMMANDS) else check_permissions(meta, PLAIN_MOVE_COMMANDS) end
if update_arguments > 0 then apply_updates(tonumber(update_count)) end
ack_unretained(tonumber(unretained_count))
for _ = 1, tonumber(retained_groups) do ack_retained() end
for _, each in ipairs(other_acks) do ack_results[#ack_results + 1] = ack_other(each, false) end

-- These acks may have put jobs back into any of the waiting keys.
if #other_acks > 0 or dedupe_state.has_released then has_later, has_ready = true, true end
local reply = claim_and_reply(table.concat(ack_results), paused, removed, limits)
write('ZREM', leases, completed_leases)
if waited > now then reply[3] = reply[3] .. 'w' end
if dedupe_state.has_released then reply[3] = reply[3] .. 'o' end
return reply
