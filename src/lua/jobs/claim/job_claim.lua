-- Claims jobs for a worker that has nothing to ack. This takes a third of the work of job_ack_and_claim.
--
--! keys: meta definitions runs fifo ready scheduled retrying waiting_index leases deadlines retry_settings
--!   concurrency_keys parked key_order key_state key_expiry feed progress
--! args:
--!   limit     the most jobs to claim (see `ClaimLimit`)
--!   worker    the worker's id
--!   nonce     identifies the claim, so that a resend can find its jobs
--!   lease_ms  the duration of the leases
--!   ordinal   the number that ends the first job's fencing token. Later jobs count up from it
--! args per job type:
--!   type  a type that the worker handles. Without any, the claim covers all types
--! more args: the lifted concurrency limits, for which the claim does not count running jobs. Each is a newline and a
--!   concurrency key, or only a newline for the limit of the queue
--! returns: the same as job_ack_and_claim, with empty `ack_codes`
--! flags: allow-oom

local queue_state = require('lib/queue_state')
local queue_claim = require('jobs/claim/queue_claim')

local types = #ARGV > args_read and {} or nil -- the set of job types to claim, or nil for all
local lifted = types and {} -- a set of keys, in which '' is the queue
for arg_index = args_read + 1, #ARGV do
  local lifted_key = string.match(ARGV[arg_index], '^\n(.*)')
  if lifted_key then
    lifted[lifted_key] = true
  else
    types[ARGV[arg_index]] = true
  end
end

local claim = { limit = limit, worker = worker, nonce = nonce, lease_ms = lease_ms, ordinal = ordinal, lifted = lifted }
local queue = queue_state.read()
-- Enabling the job event feed also sets `Meta.HAS_DEPENDENCIES`, so a queue without that field skips the feed's code.
local feed_moves = queue.has_dependencies and require('streams/feed_moves')
if feed_moves then queue.move_feed = feed_moves.recorder end
local reply = queue_claim.claim_and_reply(queue, claim, '', types) -- no `ack_codes`
if feed_moves then feed_moves.write() end
return reply
