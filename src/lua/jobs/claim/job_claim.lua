-- Claims jobs for a worker that has nothing to ack. This takes a third of the work of job_ack_and_claim.
--
--! keys: meta definitions runs fifo ready scheduled retrying waiting_index leases deadlines retry_settings
--!   concurrency_keys parked key_order key_state key_expiry feed
--! args:
--!   limit     the most jobs to claim (see `ClaimLimit`)
--!   worker    the worker's id
--!   nonce     identifies the claim, so that a resend can find its jobs
--!   lease_ms  the duration of the leases
--!   ordinal   the number in the first job's token
--! args per job type:
--!   type  a type that the worker handles. Without any, the claim covers all types
--! returns: the same as job_ack_and_claim, with empty `ack_codes`
--! flags: allow-oom
--@include lib/now lib/batch lib/job_record

-- The claim code subtracts the jobs that the same call completed from the running jobs. Here there are none.
local completed_leases = {}
-- Defines `claim_and_reply`, and `types`: the set of job types to claim, which stays nil to claim all types.
--@include jobs/claim/claim_and_reply
if #ARGV > args_read then types = {} end
for arg_index = args_read + 1, #ARGV do
  types[ARGV[arg_index]] = true
end

-- `placeholder_count` is the number of entries that removed jobs have left in `Key.fifo`.
local paused, placeholder_count, limits_text, _, has_dependencies = check_claim_keys_and_read_meta()
-- A queue with the feed enabled is also marked as having dependencies, so only such queues load the feed.
if not has_dependencies then return claim_and_reply('', paused, placeholder_count, limits_text) end
-- Defines `feed_writer`, and makes the claim buffer its events there if the feed records every state change.
--@include streams/feed_moves
local reply = claim_and_reply('', paused, placeholder_count, limits_text)
feed_writer.write()
return reply
