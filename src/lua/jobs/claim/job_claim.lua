--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines terms concurrency parked feed
--! args: limit worker nonce lease_ms ordinal ...
--! flags: allow-oom
--! returns: as job_ack_and_claim, without verdicts
-- Claims up to `limit` jobs, of the types that are named or, with none, of all: a turn that settles nothing, as every idle worker makes it, and with a third of the work.
--@include lib/now
--@include lib/batch
--@include lib/job_record
local completed_leases = {}
--@include jobs/claim/claim_and_reply
if #ARGV > args_read then types = {} end
for at = args_read + 1, #ARGV do types[ARGV[at]] = true end
local paused, removed, limits, _, has_links = check_claim_keys()
-- A lane with the feed is marked as one with links.
if not has_links then return claim_and_answer('', paused, removed, limits) end
--@include streams/feed_moves
local answer = claim_and_answer('', paused, removed, limits)
fed.write()
return answer
