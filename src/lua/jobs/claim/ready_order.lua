-- The order in which jobs are claimed: first `Key.ready` above priority 0, then `Key.ready` at priority 0 merged with
-- `Key.fifo` by time and sequence, then the rest. A claim reads first, and then removes the claimed jobs from the front
-- of both.
-- `has_ready` and `has_secondary_sets` come from check_claim_keys.lua, and say which keys may have jobs.
--
-- `placeholder_count` is the number of entries that removed jobs have left in `Key.fifo`.
--@include jobs/waiting/promote_due jobs/claim/read_definitions jobs/claim/remove_claimed

-- These bound the work of one claim: due jobs to promote per set, and placeholders of removed jobs to skip.
local PROMOTE_MAX = 250
local PLACEHOLDERS_SKIPPED_MAX = 1000

local function first_score(set)
  return tonumber(redis.call('ZRANGE', set, 0, 0, 'WITHSCORES')[2])
end

-- Returns when the next scheduled job or retry is due, or nil.
local function next_due()
  if not has_secondary_sets then return nil end
  local scheduled_at, retry_at = first_score(Key.scheduled), first_score(Key.retrying)
  if scheduled_at and retry_at then return math.min(scheduled_at, retry_at) end
  return scheduled_at or retry_at
end

-- Reads the first runnable jobs without removing them. Returns:
-- - entries: up to `limit` entries, in claim order.
-- - ready_scores: by position, the scores of the entries that come from `Key.ready`.
-- - fifo_taken: by position, the `Key.fifo` entries consumed so far, with placeholders. nil means the position itself.
-- - taken: how many entries leave `Key.ready` and `Key.fifo` if all are claimed.
local function first_waiting(limit, placeholder_count)
  local ready_entries = has_ready and redis.call('ZRANGE', Key.ready, 0, limit - 1, 'WITHSCORES') or {}
  local window = limit + math.min(placeholder_count, PLACEHOLDERS_SKIPPED_MAX)
  local fifo_entries = redis.call('LRANGE', Key.fifo, 0, window - 1)
  if #ready_entries == 0 and placeholder_count == 0 then
    return fifo_entries, {}, {}, { ready = 0, fifo = #fifo_entries }
  end

  -- Merge the two lists. `ready_entries` alternates entries and scores.
  local is_fifo_fully_read = #fifo_entries < window
  local entries, ready_scores, fifo_taken, ready_index, fifo_index = {}, {}, {}, 1, 1
  while #entries < limit do
    while fifo_entries[fifo_index] and Entry.is_placeholder(fifo_entries[fifo_index]) do
      fifo_index = fifo_index + 1
    end
    local entry, score = ready_entries[ready_index], tonumber(ready_entries[ready_index + 1])
    local fifo_entry = fifo_entries[fifo_index]
    local position = #entries + 1
    -- The score is the negated priority. Jobs in `Key.fifo` have priority 0, and ties go to the older entry.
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
      entries[position], ready_scores[position] = entry, score
    elseif fifo_entry then
      fifo_index = fifo_index + 1
      entries[position] = fifo_entry
    else
      break
    end
    fifo_taken[position] = fifo_index - 1
  end
  return entries, ready_scores, fifo_taken, { ready = (ready_index - 1) / 2, fifo = fifo_index - 1 }
end
