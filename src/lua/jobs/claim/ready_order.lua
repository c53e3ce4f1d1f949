--@include jobs/waiting/promote_due
--@include jobs/claim/read_definitions
--@include jobs/claim/remove_claimed
-- The order in which jobs are claimed: first `ready` above priority 0, then `ready` at priority 0 merged with `fifo` by
-- time and sequence, then the rest. A claim reads first, and then removes the claimed jobs from the front of both.
local PROMOTE_MAX = 250
local PLACEHOLDERS_SKIPPED_MAX = 1000

local function first_score(set)
  return tonumber(redis.call('ZRANGE', set, 0, 0, 'WITHSCORES')[2])
end

local function next_due()
  if not has_secondary_sets then return nil end
  local scheduled_at, retry_at = first_score(scheduled), first_score(retrying)
  if scheduled_at and retry_at then return math.min(scheduled_at, retry_at) end
  return scheduled_at or retry_at
end

-- Returns four values:
-- 1. up to `limit` entries, in claim order;
-- 2. by position, the scores of the entries that come from `ready`;
-- 3. by position, how many `fifo` entries are consumed up to there, counting placeholders (nil: same as the position);
-- 4. how many entries leave `ready` and `fifo` if all are claimed.
local function first_waiting(limit, placeholder_count)
  local ready_entries = has_ready and redis.call('ZRANGE', ready, 0, limit - 1, 'WITHSCORES') or {}
  local window = limit + math.min(placeholder_count, PLACEHOLDERS_SKIPPED_MAX)
  local fifo_entries = redis.call('LRANGE', fifo, 0, window - 1)
  if #ready_entries == 0 and placeholder_count == 0 then return fifo_entries, {}, {}, { 0, #fifo_entries } end
  local is_fifo_fully_read = #fifo_entries < window
  local entries, is_ready, fifo_taken, ready_index, fifo_index = {}, {}, {}, 1, 1
  while #entries < limit do
    -- The placeholder of a removed job is an entry without an id: only 13 digits of time and 14 of sequence.
    while fifo_entries[fifo_index] and #fifo_entries[fifo_index] == 27 do
      fifo_index = fifo_index + 1
    end
    local entry, score = ready_entries[ready_index], tonumber(ready_entries[ready_index + 1])
    local fifo_entry = fifo_entries[fifo_index]
    local position = #entries + 1
    -- The score is the negated priority. Jobs in `fifo` have priority 0, and ties go to the older entry.
    local is_ready_first
    if not entry then
      is_ready_first = false
    elseif score < 0 then
      is_ready_first = true
    elseif fifo_entry then
      is_ready_first = score == 0 and entry < fifo_entry
    else
      is_ready_first = is_fifo_fully_read
    end
    if is_ready_first then
      ready_index = ready_index + 2
      entries[position], is_ready[position] = entry, score
    elseif fifo_entry then
      fifo_index = fifo_index + 1
      entries[position] = fifo_entry
    else
      break
    end
    fifo_taken[position] = fifo_index - 1
  end
  return entries, is_ready, fifo_taken, { (ready_index - 1) / 2, fifo_index - 1 }
end
