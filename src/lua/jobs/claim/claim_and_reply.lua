--@include lib/check_claim_keys
--@include jobs/claim/lease_jobs
-- Names of the types that the claim is for, as keys; nil: all.
local types = nil
--@include limits/limited_claim
-- The claim of a turn and its answer: now_us, flags, next_due, ids, defs, runs before, terms, behind `first`.
-- Flags: p paused, d a deadline has passed (nothing was claimed), m more could run, l the lane has limits, t and a as of `grant_limited`. Behind the terms: what held
-- a limited claim back, see `held_back`.
local function claim_and_answer(first, paused, removed, limits_text)
  local flags, ids, given, before, settled_terms, held = '', {}, {}, {}, {}, ''
  local grant_limited, is_limited, more, marks = nil, false, nil, ''
  if (limits_text or types) and not paused then grant_limited, is_limited = limited_claims(limits_text) end
  if paused then
    flags = 'p'
  elseif limit ~= '-1' then
    local due = next_due()
    if due and due <= now then
      permit(meta, MOVES)
      promote_due(scheduled, MOVED_MAX)
      promote_due(retrying, MOVED_MAX)
      has_ready = true
    end
    local deadline = has_later and first_score(deadlines)
    if deadline and deadline <= now then
      flags = 'd'
    elseif grant_limited then
      ids, given, before, settled_terms, more, held, marks = grant_limited(tonumber(limit), removed)
    elseif limit ~= '0' then
      ids, given, before, settled_terms = grant(grantable(tonumber(limit), removed), removed)
    end
  end
  -- Of a paused lane nothing is due: whoever waits for it would come back for nothing.
  if grant_limited then
    if more == nil then more = redis.call('EXISTS', fifo, ready, parked) > 0 end
    flags = flags .. (is_limited and 'l' or '') .. (more and 'm' or '') .. marks
  elseif not paused and redis.call('EXISTS', fifo, ready) > 0 then
    flags = flags .. 'm'
  end
  local due = not paused and next_due()
  local next_text = due and string.format('%.0f', due) or ''
  return { first, string.format('%.0f', now_us), flags, next_text, ids, given, before, settled_terms, held ~= '' and held or nil }
end
