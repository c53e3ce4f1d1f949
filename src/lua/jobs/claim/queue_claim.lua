-- Claims jobs for job_claim and job_ack_and_claim, except in topics. It first promotes the delayed jobs that are
-- due, which makes them runnable, and then leases as many jobs as `claim.limit` asks for.
--
-- One call promotes at most PROMOTE_MAX (ready_order.lua) jobs per set. The due jobs that remain are the due backlog.
-- Any of them may be next in order, so a claim normally leases nothing while there is one.
--
-- `claim` has the script's arguments `limit`, `worker`, `nonce`, `lease_ms` and `ordinal`. It also has
-- `checked_limits`, the result of `check_limits`, if that is still current.

local clock = require('lib/clock')
local permissions = require('lib/permissions')
local lease_jobs = require('jobs/claim/lease_jobs')
local ready_order = require('jobs/claim/ready_order')

-- Returns whether a due backlog remains.
local function promote_due_jobs(queue)
  local due_at = ready_order.next_due(queue)
  if not due_at or due_at > clock.now then return false end
  permissions.check(Key.meta, permissions.MOVE_COMMANDS)
  local promoted_count = require('jobs/waiting/promote_due').promote(queue, ready_order.PROMOTE_MAX)
  queue.has_ready = true
  -- @guard redis-claim-promotes-all-due-jobs-first
  if promoted_count >= ready_order.PROMOTE_MAX then return (ready_order.next_due(queue) or math.huge) <= clock.now end
  return false
end

-- Leases jobs into `result`. `claim_within_limits` picks them if limits or `types` apply, and is otherwise nil.
local function claim_jobs(queue, claim, result, types, claim_within_limits)
  -- `limit` is a count with an optional suffix. A count of 0 leases nothing, but still promotes due jobs.
  local waits_for_due_backlog = string.sub(claim.limit, -1) ~= ClaimLimit.IGNORE_DUE_BACKLOG
  local count_text = waits_for_due_backlog and claim.limit or string.sub(claim.limit, 1, -2)
  if count_text == ClaimLimit.NO_CLAIM then return end -- the call only acks
  if promote_due_jobs(queue) then result.has_due_backlog = true end

  local deadline = queue.has_secondary_sets and SortedSet.lowest_score(Key.deadlines)
  if deadline and deadline <= clock.now then
    -- The client dead-letters the expired jobs, and claims again.
    result.flags = ClaimFlag.DEADLINE_PASSED
  elseif result.has_due_backlog and waits_for_due_backlog then
    result.has_more = true
  elseif claim_within_limits then
    claim_within_limits(queue, {
      claim = claim,
      count = tonumber(count_text),
      types = types,
      lifted = claim.lifted or {}, -- see job_claim.lua
      completed_ids = queue.completed_ids, -- the jobs that this call has completed
      placeholder_count = queue.placeholder_count,
      waits_for_due_backlog = waits_for_due_backlog,
    }, result)
  elseif count_text ~= '0' then
    local claimable = lease_jobs.read_claimable(queue, tonumber(count_text), queue.placeholder_count)
    result.ids, result.definitions, result.previous_runs, result.retry_settings =
      lease_jobs.lease(queue, claim, claimable, queue.placeholder_count)
  end
end

-- Claims, and builds the reply that job_ack_and_claim.lua describes. `types` is a set of job types, or nil for all.
local function claim_and_reply(queue, claim, ack_codes, types)
  if queue.is_paused then
    local pause_end = queue.pause_end and Format.integer(queue.pause_end) or ''
    return { ack_codes, clock.now_us_text, ClaimFlag.PAUSED, pause_end, {}, {}, {}, {} } -- no jobs
  end
  local claim_within_limits, is_limited = nil, false
  if queue.limits_text or types then
    local prepared = claim.checked_limits or require('limits/limited_claim').prepare(queue.limits_text)
    claim_within_limits, is_limited = prepared.claim, prepared.is_limited
  end
  local result = { flags = '', throttle = '', ids = {}, definitions = {}, previous_runs = {}, retry_settings = {} }
  claim_jobs(queue, claim, result, types, claim_within_limits)
  if not claim_within_limits then
    result.has_more = redis.call('EXISTS', Key.fifo, Key.ready) > 0
  elseif result.has_more == nil then
    -- `claim_within_limits` has not decided it. Also count `Key.parked`: the runnable jobs that claims had to skip.
    result.has_more = redis.call('EXISTS', Key.fifo, Key.ready, Key.parked) > 0
  end

  local flags = result.flags
  if is_limited then flags = flags .. ClaimFlag.LIMITED end
  if result.has_more then flags = flags .. ClaimFlag.HAS_MORE end
  if result.has_due_backlog then flags = flags .. ClaimFlag.DUE_BACKLOG end
  local due_at = ready_order.next_due(queue)
  return {
    ack_codes,
    clock.now_us_text,
    flags,
    due_at and Format.integer(due_at) or '',
    result.ids,
    result.definitions,
    result.previous_runs,
    result.retry_settings,
    result.throttle ~= '' and result.throttle or nil,
  }
end

-- Fails if the limits are corrupt. Preparing a claim checks them, and writes nothing.
local function check_limits(limits_text)
  return require('limits/limited_claim').prepare(limits_text)
end

return { claim_and_reply = claim_and_reply, check_limits = check_limits }
