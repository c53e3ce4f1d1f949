--@include lib/check_claim_keys
--@include jobs/claim/lease_jobs
-- The job types that the claim covers, as a set. nil means all types.
local types = nil
--@include limits/limited_claim
-- Claims jobs and builds the reply: `first`, now_us, flags, next due time, ids, definitions, previous runs, terms, and
-- the throttle reason if there is one (see `throttle_reason`).
-- Flags: p paused, d a deadline has passed (nothing was claimed), m more jobs could run, l the queue has limits, and t
-- and a from `claim_limited`.
local function claim_and_reply(first, paused, removed, limits_text)
  local flags, ids, definitions, before, retry_terms, throttle = '', {}, {}, {}, {}, ''
  local claim_limited, is_limited, more, marks = nil, false, nil, ''
  if (limits_text or types) and not paused then claim_limited, is_limited = limited_claims(limits_text) end
  if paused then
    flags = 'p'
  elseif limit ~= '-1' then
    local due = next_due()
    if due and due <= now then
      check_permissions(meta, MOVE_COMMANDS)
      promote_due(scheduled, MOVED_MAX)
      promote_due(retrying, MOVED_MAX)
      has_ready = true
    end
    local deadline = has_later and first_score(deadlines)
    if deadline and deadline <= now then
      flags = 'd'
    elseif claim_limited then
      ids, definitions, before, retry_terms, more, throttle, marks = claim_limited(tonumber(limit), removed)
    elseif limit ~= '0' then
      ids, definitions, before, retry_terms = lease_jobs(read_claimable(tonumber(limit), removed), removed)
    end
  end
  if claim_limited then
    if more == nil then more = redis.call('EXISTS', fifo, ready, parked) > 0 end
    flags = flags .. (is_limited and 'l' or '') .. (more and 'm' or '') .. marks
  elseif not paused and redis.call('EXISTS', fifo, ready) > 0 then
    flags = flags .. 'm'
  end
  -- A paused queue reports only the end of its pause, because a worker would otherwise wake up for nothing.
  local due = paused ~= true and (paused or next_due())
  local next_text = due and string.format('%.0f', due) or ''
  return { first, string.format('%.0f', now_us), flags, next_text, ids, definitions, before, retry_terms, throttle ~= '' and throttle or nil }
end
