--@include lib/job_record
--@include limits/parked_member
--@if topic
--@include limits/type_label
-- Removes a job from the keys in which it waits. It leaves its partition queue only when it finishes.
local function unplace(id, header)
  local member = delayed_member(id, header)
  redis.call('ZREM', scheduled, member)
  redis.call('ZREM', retrying, member)
  redis.call('ZREM', aside, id)
  redis.call('ZREM', deadlines, id)
  local placement = redis.call('HGET', places, id)
  if not placement then return end
  redis.call('ZREM', heads, head_member(placement, id))
  if redis.call('EXISTS', parked) == 0 then return end
  local job_type = parse_job_type(redis.call('HGET', defs, id) or '') or ''
  -- A head is parked when no worker handles its type. Characters 32 to 44 of its placement are the run time.
  local entry = string.sub(placement, 32, 44) .. header.sequence .. id
  redis.call('ZREM', parked, parked_member(type_label(job_type), 0, entry))
end
--@else
-- Deletes `fifo` if it holds only placeholders, so that an existing `fifo` always has a runnable job.
local function delete_fifo_if_empty()
  local placeholder_count = tonumber(redis.call('HGET', meta, 'removed') or 0)
  if placeholder_count == 0 then return end
  if placeholder_count >= redis.call('LLEN', fifo) then
    redis.call('DEL', fifo)
    redis.call('HDEL', meta, 'removed')
  end
end

-- The number of interpolated probes before the search falls back to bisection.
local INTERPOLATED_PROBES_MAX = 8

-- Finds an entry in `fifo`. Redis walks a list to reach an index, so this uses as few probes as it can. Sequences grow
-- about evenly, so interpolating from the last two probes usually hits the entry at once.
local function index_in_fifo(entry)
  -- An entry is `<run_at 13><sequence 14><id>`, and the first two fields give its order.
  local sort_key, target_sequence = string.sub(entry, 1, 27), tonumber(string.sub(entry, 14, 27)) or 0
  local low, high = 0, redis.call('LLEN', fifo) - 1
  local index, probes, previous_index, previous_sequence = 0, 0, 0, 0
  while low <= high do
    local probed_entry = redis.call('LINDEX', fifo, index)
    if string.sub(probed_entry, 1, 27) == sort_key then return probed_entry == entry and index end
    if string.sub(probed_entry, 1, 27) < sort_key then
      low = index + 1
    else
      high = index - 1
    end
    local sequence, guess = tonumber(string.match(string.sub(probed_entry, 14, 27), '^%d+$') or 0), (low + high) / 2
    probes = probes + 1
    if probes == 1 then
      guess = high
    elseif probes <= INTERPOLATED_PROBES_MAX and sequence ~= previous_sequence then
      guess = index + (target_sequence - sequence) * (index - previous_index) / (sequence - previous_sequence)
    end
    previous_index, previous_sequence, index = index, sequence, math.max(low, math.min(high, math.floor(guess + 0.5)))
  end
end

-- Replaces the entry with a placeholder (the entry without its id), because removing from the middle of a list is slow.
local function remove_from_fifo(entry)
  local index = index_in_fifo(entry)
  if not index then return end
  redis.call('LSET', fifo, index, string.sub(entry, 1, 27))
  redis.call('HINCRBY', meta, 'removed', 1)
  delete_fifo_if_empty()
end

-- Removes a job from `parked`, where runnable jobs wait while a limit blocks them. Returns whether it was there.
local function unpark(id, header, entry)
  if redis.call('EXISTS', parked) == 0 then return false end
  local key = redis.call('HGET', concurrency, id) or ''
  return redis.call('ZREM', parked, parked_member(key, header.priority, entry)) == 1
end

-- Removes a job from whichever key it waits in. `job` is nil for a job that never ran.
local function unplace(id, header, job)
  local member = delayed_member(id, header)
  local delayed_count = redis.call('ZREM', scheduled, member) + redis.call('ZREM', retrying, member)
  if delayed_count == 0 then
    local run_at = job and job.run_at or header.run_at
    if run_at == '' then run_at = header.created end
    local entry = ready_entry(id, header, run_at)
    local is_removed = redis.call('ZREM', ready, entry) == 1
    if not is_removed then is_removed = unpark(id, header, entry) end
    if not is_removed then remove_from_fifo(entry) end
  end
  redis.call('ZREM', aside, id)
  redis.call('ZREM', deadlines, id)
end
--@end
