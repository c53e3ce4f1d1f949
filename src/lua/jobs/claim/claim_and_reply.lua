-- Claims jobs for job_claim and job_ack_and_claim, except in topics. It first promotes the delayed jobs that are
-- due, which makes them runnable, and then leases as many jobs as the script's `limit` argument asks for.
--
-- `placeholder_count` is the number of entries that removed jobs have left in `Key.fifo`. `has_ready` and
-- `has_secondary_sets` (check_claim_keys.lua) are false if those sets are empty, and `completed_leases` (ack.lua) lists
-- the jobs that this call has completed.
--@include lib/check_claim_keys jobs/claim/lease_jobs limits/limited_claim

-- The job types that the claim covers, as a set that job_claim fills. nil means all types.
local types = nil
-- One call promotes at most PROMOTE_MAX (ready_order.lua) jobs per set. The due jobs that remain are the due backlog.
-- Any of them may be next in order, so a claim leases nothing while there is one. The client can override that with a
-- suffix on `limit`, which is removed here.
local has_due_backlog = false
local waits_for_due_backlog = string.sub(limit, -1) ~= ClaimLimit.IGNORE_DUE_BACKLOG
if not waits_for_due_backlog then limit = string.sub(limit, 1, -2) end

local function promote_due_jobs()
  local due_at = next_due()
  if not due_at or due_at > now then return end
  check_permissions(Key.meta, MOVE_COMMANDS)
  local promoted_count = promote_due(Key.scheduled, PROMOTE_MAX) + promote_due(Key.retrying, PROMOTE_MAX)
  has_ready = true
  -- @guard redis-claim-promotes-all-due-jobs-first
  if promoted_count >= PROMOTE_MAX then has_due_backlog = (next_due() or math.huge) <= now end
end

-- Leases jobs into `result`, unless passed deadlines or the due backlog must be handled first. `claim_within_limits` is
-- the function that picks jobs if limits or `types` apply. If it is nil, the first jobs in line are leased.
local function claim_jobs(result, claim_within_limits, placeholder_count)
  local deadline = has_secondary_sets and first_score(Key.deadlines)
  if deadline and deadline <= now then
    -- The client dead-letters the expired jobs, and claims again.
    result.flags = ClaimFlag.DEADLINE_PASSED
  elseif has_due_backlog and waits_for_due_backlog then
    result.has_more = true
  elseif claim_within_limits then
    local request = { count = tonumber(limit), types = types, completed_ids = completed_leases }
    request.placeholder_count, request.waits_for_due_backlog = placeholder_count, waits_for_due_backlog
    claim_within_limits(request, result)
  elseif limit ~= '0' then
    local claimable = read_claimable(tonumber(limit), placeholder_count)
    result.ids, result.definitions, result.runs, result.retry_settings = lease_jobs(claimable, placeholder_count)
  end
end

-- Claims, and builds the reply that job_ack_and_claim.lua describes. `paused` is true, false, or the end of the pause.
local function claim_and_reply(ack_codes, paused, placeholder_count, limits_text)
  if paused then
    local pause_end = paused ~= true and Format.integer(paused) or ''
    return { ack_codes, Format.integer(now_us), ClaimFlag.PAUSED, pause_end, {}, {}, {}, {} } -- no jobs
  end
  local claim_within_limits, is_limited = nil, false
  if limits_text or types then
    claim_within_limits, is_limited = prepare_limited_claim(limits_text)
  end
  local result = { flags = '', throttle = '', ids = {}, definitions = {}, runs = {}, retry_settings = {} }
  -- NO_CLAIM marks a call that only acks. A limit of 0 also leases nothing, but still promotes due jobs.
  if limit ~= ClaimLimit.NO_CLAIM then
    promote_due_jobs()
    claim_jobs(result, claim_within_limits, placeholder_count)
  end
  if not claim_within_limits then
    result.has_more = redis.call('EXISTS', Key.fifo, Key.ready) > 0
  elseif result.has_more == nil then
    -- `claim_within_limits` has not decided it. Also count `Key.parked`: the runnable jobs that claims had to skip.
    result.has_more = redis.call('EXISTS', Key.fifo, Key.ready, Key.parked) > 0
  end

  local flags = result.flags
  if is_limited then flags = flags .. ClaimFlag.LIMITED end
  if result.has_more then flags = flags .. ClaimFlag.HAS_MORE end
  -- A fair queue reports a backlog of its own: due jobs that it has not yet indexed by concurrency key.
  if has_due_backlog or result.has_due_backlog then flags = flags .. ClaimFlag.DUE_BACKLOG end
  local due_at = next_due()
  return {
    ack_codes,
    Format.integer(now_us),
    flags,
    due_at and Format.integer(due_at) or '',
    result.ids,
    result.definitions,
    result.runs,
    result.retry_settings,
    result.throttle ~= '' and result.throttle or nil,
  }
end
