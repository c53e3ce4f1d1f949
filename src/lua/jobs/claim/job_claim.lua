--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines terms concurrency parked key_order
--!   key_state key_expiry feed
--! args: limit worker nonce lease_ms ordinal ...
--! flags: allow-oom
--! returns: as job_ack_and_claim, without ack results
-- Claims up to `limit` jobs of the listed types, or of all types if none is listed. Idle workers have nothing to ack,
-- and this script takes a third of the work of job_ack_and_claim.
-- The token of each claimed job is `<epoch>:<worker>:<nonce>.<number>`, with numbers counted from `ordinal`.
--@include lib/now
--@include lib/batch
--@include lib/job_record
local completed_leases = {}
--@include jobs/claim/claim_and_reply
if #ARGV > args_read then types = {} end
for arg_index = args_read + 1, #ARGV do
  types[ARGV[arg_index]] = true
end
local paused, placeholder_count, limits_text, _, has_dependencies = check_claim_keys()
-- A queue with the feed enabled is also marked as having dependencies, so only such queues load the feed.
if not has_dependencies then return claim_and_reply('', paused, placeholder_count, limits_text) end
--@include streams/feed_moves
local reply = claim_and_reply('', paused, placeholder_count, limits_text)
feed_writer.write()
return reply
