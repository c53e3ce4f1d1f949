-- The claim of job_claim and job_ack_and_claim on an ordinary queue. It reads their `limit` argument.
--
-- `placeholder_count` is the number of entries that removed jobs have left in `Key.fifo`.
--@include lib/check_claim_keys jobs/claim/lease_jobs

-- The job types that the claim covers, as a set. nil means all types.
local types = nil
-- A queue has a due backlog while due jobs remain to be promoted, or to be indexed in a fair queue. Any of them may be
-- next in order, so a claim leases nothing, unless its `limit` says to ignore the backlog.
local has_due_backlog, waits_for_due_backlog = false, string.sub(limit, -1) ~= ClaimLimit.IGNORE_DUE_BACKLOG
if not waits_for_due_backlog then limit = string.sub(limit, 1, -2) end
-- Defines `limited_claims`. It comes here because it reads the three variables above, and may set `has_due_backlog`.
--@include limits/limited_claim

-- Claims up to `limit` jobs, and builds the reply that job_ack_and_claim.lua describes. `paused` is true, false, or the
-- end time of a timed pause.
local function claim_and_reply(ack_codes, paused, placeholder_count, limits_text)
  local flags = ''
  local ids, definitions, previous_records, retry_settings = {}, {}, {}, {}
  local throttle = ''
  -- Only a claim with limits or job types sets `claim_limited`. Other claims take the first waiting jobs.
  local claim_limited, is_limited, has_more, extra_flags = nil, false, nil, ''
  if (limits_text or types) and not paused then
    claim_limited, is_limited = limited_claims(limits_text)
  end

  if paused then
    flags = ClaimFlag.PAUSED
  elseif limit ~= ClaimLimit.NO_CLAIM then
    local due_at = next_due()
    if due_at and due_at <= now then
      check_permissions(Key.meta, MOVE_COMMANDS)
      local promoted_count = promote_due(Key.scheduled, PROMOTE_MAX) + promote_due(Key.retrying, PROMOTE_MAX)
      has_ready = true
      -- @guard redis-claim-promotes-all-due-jobs-first
      if promoted_count >= PROMOTE_MAX then has_due_backlog = (next_due() or math.huge) <= now end
    end
    -- `has_secondary_sets` (check_claim_keys.lua) is false if the queue is known to have no deadlines or delayed jobs.
    local deadline = has_secondary_sets and first_score(Key.deadlines)
    if deadline and deadline <= now then
      flags = ClaimFlag.DEADLINE_PASSED
    elseif has_due_backlog and waits_for_due_backlog then
      has_more = true
    elseif claim_limited then
      ids, definitions, previous_records, retry_settings, has_more, throttle, extra_flags =
        claim_limited(tonumber(limit), placeholder_count)
    elseif limit ~= '0' then
      local claimable = read_claimable(tonumber(limit), placeholder_count)
      ids, definitions, previous_records, retry_settings = lease_jobs(claimable, placeholder_count)
    end
  end

  if claim_limited then
    if has_more == nil then has_more = redis.call('EXISTS', Key.fifo, Key.ready, Key.parked) > 0 end
    flags = flags .. (is_limited and ClaimFlag.LIMITED or '') .. (has_more and ClaimFlag.HAS_MORE or '') .. extra_flags
  elseif not paused and redis.call('EXISTS', Key.fifo, Key.ready) > 0 then
    flags = flags .. ClaimFlag.HAS_MORE
  end
  if has_due_backlog then flags = flags .. ClaimFlag.DUE_BACKLOG end
  -- A paused queue reports only the end of its pause, because a worker would otherwise wake up for nothing.
  local due_at = paused ~= true and (paused or next_due())
  local next_due_text = due_at and Format.integer(due_at) or ''
  return {
    ack_codes,
    Format.integer(now_us),
    flags,
    next_due_text,
    ids,
    definitions,
    previous_records,
    retry_settings,
    throttle ~= '' and throttle or nil,
  }
end
