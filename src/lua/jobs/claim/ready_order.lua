--@include jobs/waiting/promote_due
--@include jobs/claim/read_definitions
--@include jobs/claim/remove_claimed
-- The order in which jobs are claimed: first `ready` above priority 0, then `ready` at priority 0 merged with `fifo` by
-- time and sequence, then the rest. A claim reads first, and then removes the claimed jobs from the front of both.
local MOVED_MAX = 250
local REMOVED_SKIPPED_MAX = 1000

local function first_score(set)
  return tonumber(redis.call('ZRANGE', set, 0, 0, 'WITHSCORES')[2])
end

local function next_due()
  if not has_later then return nil end
  local first, second = first_score(scheduled), first_score(retrying)
  if first and second then return math.min(first, second) end
  return first or second
end

-- Returns four values:
-- 1. up to `limit` entries, in claim order;
-- 2. by position, the scores of the entries that come from `ready`;
-- 3. by position, how many `fifo` entries are consumed up to there, counting removed ones (nil: same as the position);
-- 4. how many entries leave `ready` and `fifo` if all are claimed.
local function first_waiting(limit, removed)
  local prior = has_ready and redis.call('ZRANGE', ready, 0, limit - 1, 'WITHSCORES') or {}
  local window = limit + math.min(removed, REMOVED_SKIPPED_MAX)
  local fresh = redis.call('LRANGE', fifo, 0, window - 1)
  if #prior == 0 and removed == 0 then return fresh, {}, {}, { 0, #fresh } end
  local is_complete = #fresh < window
  local entries, is_ready, fifo_taken, p, f = {}, {}, {}, 1, 1
  while #entries < limit do
    while fresh[f] and #fresh[f] == 27 do f = f + 1 end
    local entry, score, next_fresh = prior[p], tonumber(prior[p + 1]), fresh[f]
    local n = #entries + 1
    if entry and (score < 0 or (not next_fresh and is_complete) or (score == 0 and next_fresh and entry < next_fresh)) then
      p = p + 2
      entries[n], is_ready[n] = entry, score
    elseif next_fresh then
      f = f + 1
      entries[n] = next_fresh
    else
      break
    end
    fifo_taken[n] = f - 1
  end
  return entries, is_ready, fifo_taken, { (p - 1) / 2, f - 1 }
end
