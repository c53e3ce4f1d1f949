-- Stores the last updates of a worker's jobs, acknowledges (acks) how their attempts ended, and claims new jobs. A busy
-- worker needs only this call. Redis does not roll back a script that fails, so all checks come before the first write.
-- job_complete.lua handles the simplest of these calls, and must decline a queue that uses any feature added here.
--
--! keys: JOB_KEYS key_order key_state key_expiry entities entity_index outbox wake?
--! args:
--!   limit             the most jobs to claim (see `ClaimLimit`, and claim_heads.lua for a topic)
--!   worker            the worker's id
--!   nonce             identifies the claim, so that a resend can find its jobs
--!   lease_ms          the duration of the new leases
--!   ordinal           the number that ends the first claimed job's fencing token. Later jobs count up from it
--!   update_count      the number of job updates (apply_updates.lua)
--!   unretained_count  the number of completions that delete their job (ack_unretained.lua)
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
--!              settings. The last two are empty if no job has run before. A large definition may be just its size
--!   throttle   a `ThrottleCode`, if a limit stopped the claim
--!   signals    the unread signals of the completed jobs, if any (unread_signals.lua)
--! flags: allow-oom

local bulk = require('lib/bulk')
local clock = require('lib/clock')
local finishing = require('lib/finishing')
local permissions = require('lib/permissions')

-- Both modules have the same functions.
local claims = Variant.TOPIC and require('topics/claim_heads') or require('jobs/claim/queue_claim')

-- Returns the offset of each section after the updates. An offset is the position in `ARGV` before the first argument.
local function locate_sections(updates_end)
  local offset, group_offsets = updates_end + unretained_count * ArgCount.UNRETAINED_ACK, {}
  for index = 1, tonumber(retained_groups) do
    group_offsets[index] = offset
    local job_count = ARGV[offset + ArgCount.GROUP_HEADER] -- the last field of the header
    offset = offset + ArgCount.GROUP_HEADER + job_count * ArgCount.RETAINED_ACK
  end
  local effects_offset = offset + other_count * ArgCount.OTHER_ACK
  return { unretained = updates_end, retained_groups = group_offsets, others = offset, effects = effects_offset }
end

-- Returns a list with an `AckCode` per ack. The completed jobs are also added to `queue.completed_ids`.
local function apply_acks(queue, offsets, other_acks)
  local codes = {}
  if unretained_count ~= '0' then
    codes = require('jobs/ack/ack_unretained').apply(queue, offsets.unretained, tonumber(unretained_count))
  end
  for _, offset in ipairs(offsets.retained_groups) do
    require('jobs/ack/ack_retained').apply(queue, offset, codes)
  end
  for _, ack in ipairs(other_acks) do
    codes[#codes + 1] = require('jobs/ack/ack_other').apply(queue, ack)
  end
  return codes
end

-- 1. Decode the arguments. `args_read` is the number of named arguments in the header above.
local updates, updates_end = nil, args_read
if update_count ~= '0' then
  updates, updates_end = require('jobs/ack/apply_updates').read(args_read, tonumber(update_count))
end
local offsets = locate_sections(updates_end)
if #ARGV < offsets.effects or (#ARGV - offsets.effects) % ArgCount.EFFECT ~= 0 then
  return redis.error_reply('HOLDFAST_ARGUMENTS job_ack_and_claim')
end
local other_acks = other_count ~= '0' and require('jobs/ack/ack_other').read(offsets.others, offsets.effects) or {}

-- 2. Check the queue.
local queue = finishing.open_queue()
-- The dependency variant also serves queues that only write the job event feed. A client that knows only of the feed
-- still sends unretained completions, which carry no output. A parent must store its output for its children, so if the
-- queue has dependencies, this error makes the client resend the completions with their outputs.
-- @guard redis-feed-ack-refuses-dependencies
if Variant.DEPENDENCIES and unretained_count ~= '0' and redis.call('EXISTS', Key.parents, Key.blocked_children) > 0 then
  return redis.error_reply(ScriptError.HAS_DEPENDENCIES .. ' the queue has jobs with dependencies')
end
local apply_effects = #ARGV > offsets.effects and require('entities/completion_effects').prepare(offsets.effects + 1)
local checked_limits = queue.limits_text and claims.check_limits(queue.limits_text)
-- Each permission check takes time, so completions in a plain FIFO queue check only the commands that they need.
local is_plain_fifo =
  not (queue.has_secondary_sets or queue.has_ready or queue.placeholder_count > 0 or queue.limits_text)
local commands = is_plain_fifo and #other_acks == 0 and { 'ZADD', 'LTRIM', 'HSET', 'ZREM' } or permissions.MOVE_COMMANDS
permissions.check(Key.meta, commands)

-- 3. Ack. Unread signals are collected after the updates, which consume signals, and before the acks delete them.
if updates then require('jobs/ack/apply_updates').apply(updates) end
local unread_signals = queue.has_steps and require('steps/unread_signals').find(offsets, unretained_count)
-- With sequences (jobs that run one at a time per key), nearly every call unblocks a job. That needs no wake-up if
-- other jobs are ready, because those have woken the workers already.
local are_workers_awake = queue.has_sequences and queue.has_ready
local ack_codes = apply_acks(queue, offsets, other_acks)
local needs_wake_up = queue.has_released and not are_workers_awake -- a job was unblocked (free_keys.lua)
if apply_effects then apply_effects(ack_codes) end

-- 4. Claim. If the acks may have put jobs into the queue, the claim cannot skip the keys that were empty in step 2.
if #other_acks > 0 or queue.has_released then
  queue.has_secondary_sets, queue.has_ready = true, true
end
local claim = { limit = limit, worker = worker, nonce = nonce, lease_ms = lease_ms, ordinal = ordinal }
-- An ack that moves a job can change the state of the limits, so the claim must then read them again.
local may_have_moved_jobs = Variant.DEPENDENCIES or #other_acks > 0 or queue.has_dedupe_keys or queue.has_sequences
if not may_have_moved_jobs then claim.checked_limits = checked_limits end
local reply = claims.claim_and_reply(queue, claim, table.concat(ack_codes))
-- Remove the old leases only after adding the new ones: Redis rebuilds an emptied sorted set in a slower encoding.
bulk.write('ZREM', Key.leases, queue.completed_ids)

-- 5. Add the consequences of the acks to the reply.
if queue.awaited_until > clock.now then
  reply[ReplyIndex.FLAGS] = reply[ReplyIndex.FLAGS] .. ClaimFlag.RESULTS_AWAITED
end
if needs_wake_up then reply[ReplyIndex.FLAGS] = reply[ReplyIndex.FLAGS] .. ClaimFlag.JOB_UNBLOCKED end
local has_more = string.find(reply[ReplyIndex.FLAGS], ClaimFlag.HAS_MORE, 1, true)
if has_more and Key.wake and redis.call('EXISTS', Key.wake) == 1 then
  reply[ReplyIndex.FLAGS] = reply[ReplyIndex.FLAGS] .. ClaimFlag.HAS_WAKE_TOKEN
end
if unread_signals and #unread_signals > 0 then
  -- Redis cuts a reply off at its first nil, so fill the gap before the signals.
  reply[ReplyIndex.THROTTLE] = reply[ReplyIndex.THROTTLE] or false
  reply[ReplyIndex.UNREAD_SIGNALS] = unread_signals
end
return finishing.reply(reply)
