-- Claims jobs for job_claim and job_ack_and_claim, except in topics. It first promotes the delayed jobs that are
-- due, which makes them runnable, and then leases as many jobs as the script's `limit` argument asks for.
--
-- One call promotes at most PROMOTE_MAX (ready_order.lua) jobs per set. The due jobs that remain are the due backlog.
-- Any of them may be next in order, so a claim normally leases nothing while there is one.
--
-- check_claim_keys.lua provides `meta`, the queue's settings, and the hints `has_ready` and `has_secondary_sets`, which
-- are false if those sets are empty.
--@include lib/check_claim_keys jobs/claim/lease_jobs limits/limited_claim

-- Returns whether a due backlog remains.
local function promote_due_jobs()
  local due_at = next_due()
  if not due_at or due_at > now then return false end
  check_permissions(Key.meta, MOVE_COMMANDS)
  local promoted_count = promote_due(Key.scheduled, PROMOTE_MAX) + promote_due(Key.retrying, PROMOTE_MAX)
  has_ready = true
  -- @guard redis-claim-promotes-all-due-jobs-first
  if promoted_count >= PROMOTE_MAX then return (next_due() or math.huge) <= now end
  return false
end

-- Leases jobs into `result`. `claim_within_limits` picks them if limits or `types` apply, and is otherwise nil.
local function claim_jobs(result, meta, types, claim_within_limits)
  -- `limit` is a count with an optional suffix. A count of 0 leases nothing, but still promotes due jobs.
  local waits_for_due_backlog = string.sub(limit, -1) ~= ClaimLimit.IGNORE_DUE_BACKLOG
  local count_text = waits_for_due_backlog and limit or string.sub(limit, 1, -2)
  if count_text == ClaimLimit.NO_CLAIM then return end -- the call only acks
  if promote_due_jobs() then result.has_due_backlog = true end

  local deadline = has_secondary_sets and SortedSet.lowest_score(Key.deadlines)
  if deadline and deadline <= now then
    -- The client dead-letters the expired jobs, and claims again.
    result.flags = ClaimFlag.DEADLINE_PASSED
  elseif result.has_due_backlog and waits_for_due_backlog then
    result.has_more = true
  elseif claim_within_limits then
    claim_within_limits({
      count = tonumber(count_text),
      types = types,
      completed_ids = completed_leases, -- the jobs that this call has completed (ack.lua)
      placeholder_count = meta.placeholder_count,
      waits_for_due_backlog = waits_for_due_backlog,
    }, result)
  elseif count_text ~= '0' then
    local claimable = read_claimable(tonumber(count_text), meta.placeholder_count)
    result.ids, result.definitions, result.previous_runs, result.retry_settings =
      lease_jobs(claimable, meta.placeholder_count)
  end
end

-- Claims, and builds the reply that job_ack_and_claim.lua describes. `types` is a set of job types, or nil for all.
local function claim_and_reply(ack_codes, meta, types)
  if meta.is_paused then
    local pause_end = meta.pause_end and Format.integer(meta.pause_end) or ''
    return { ack_codes, Format.integer(now_us), ClaimFlag.PAUSED, pause_end, {}, {}, {}, {} } -- no jobs
  end
  local claim_within_limits, is_limited = nil, false
  if meta.limits_text or types then
    claim_within_limits, is_limited = prepare_limited_claim(meta.limits_text)
  end
  local result = { flags = '', throttle = '', ids = {}, definitions = {}, previous_runs = {}, retry_settings = {} }
  claim_jobs(result, meta, types, claim_within_limits)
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
  local due_at = next_due()
  return {
    ack_codes,
    Format.integer(now_us),
    flags,
    due_at and Format.integer(due_at) or '',
    result.ids,
    result.definitions,
    result.previous_runs,
    result.retry_settings,
    result.throttle ~= '' and result.throttle or nil,
  }
end
