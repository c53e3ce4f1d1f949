-- Removes a waiting job from its queue, before it is cancelled, moved or deleted.
--
-- A job that is removed from `Key.fifo` leaves a placeholder there: its entry without the id.
--@include lib/job_record limits/parked_member
--@if topic
--@include limits/type_label
-- Removes a job from the keys in which it waits. It leaves its partition queue only when it finishes.
local function remove_waiting(id, header)
  local member = delayed_member(id, header)
  redis.call('ZREM', Key.scheduled, member)
  redis.call('ZREM', Key.retrying, member)
  redis.call('ZREM', Key.waiting_index, id)
  redis.call('ZREM', Key.deadlines, id)
  local placement = redis.call('HGET', Key.placements, id)
  if not placement then return end
  redis.call('ZREM', Key.heads, head_member(placement, id))
  if redis.call('EXISTS', Key.parked) == 0 then return end
  local job_type = parse_job_type(redis.call('HGET', Key.definitions, id) or '') or ''
  -- The first job of a partition is parked when no worker handles its type.
  local entry = Placement.run_at(placement) .. header.sequence .. id
  redis.call('ZREM', Key.parked, parked_member(type_label(job_type), 0, entry))
end
--@else
-- Deletes `Key.fifo` if it holds only placeholders, so that an existing `Key.fifo` always has a runnable job.
local function delete_fifo_if_empty()
  local placeholder_count = tonumber(redis.call('HGET', Key.meta, Meta.PLACEHOLDER_COUNT) or 0)
  if placeholder_count == 0 then return end
  if placeholder_count >= redis.call('LLEN', Key.fifo) then
    redis.call('DEL', Key.fifo)
    redis.call('HDEL', Key.meta, Meta.PLACEHOLDER_COUNT)
  end
end

-- The number of interpolated probes before the search falls back to bisection.
local INTERPOLATED_PROBES_MAX = 8

-- Finds an entry in `Key.fifo`. Redis walks a list to reach an index, so this uses as few probes as it can. Sequences
-- grow about evenly, so interpolating from the last two probes usually hits the entry at once.
local function index_in_fifo(entry)
  local sort_key, target_sequence = Entry.without_id(entry), tonumber(Entry.sequence(entry)) or 0
  local low, high = 0, redis.call('LLEN', Key.fifo) - 1
  local index, probes, previous_index, previous_sequence = 0, 0, 0, 0
  while low <= high do
    local probed_entry = redis.call('LINDEX', Key.fifo, index)
    if Entry.without_id(probed_entry) == sort_key then return probed_entry == entry and index end
    if Entry.without_id(probed_entry) < sort_key then
      low = index + 1
    else
      high = index - 1
    end
    local sequence = tonumber(string.match(Entry.sequence(probed_entry), '^%d+$') or 0)
    local guess = (low + high) / 2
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
  redis.call('LSET', Key.fifo, index, Entry.without_id(entry))
  redis.call('HINCRBY', Key.meta, Meta.PLACEHOLDER_COUNT, 1)
  delete_fifo_if_empty()
end

-- Removes a job from `Key.parked`, where runnable jobs wait while a limit blocks them. Returns whether it was there.
local function unpark(id, header, entry)
  if redis.call('EXISTS', Key.parked) == 0 then return false end
  local key = redis.call('HGET', Key.concurrency_keys, id) or ''
  return redis.call('ZREM', Key.parked, parked_member(key, header.priority, entry)) == 1
end

-- Removes a job from whichever key it waits in. `job` is nil for a job that never ran.
local function remove_waiting(id, header, job)
  local member = delayed_member(id, header)
  local delayed_count = redis.call('ZREM', Key.scheduled, member) + redis.call('ZREM', Key.retrying, member)
  if delayed_count == 0 then
    local run_at = job and job.run_at or header.run_at
    if run_at == '' then run_at = header.created end
    local entry = ready_entry(id, header, run_at)
    local is_removed = redis.call('ZREM', Key.ready, entry) == 1
    if not is_removed then is_removed = unpark(id, header, entry) end
    if not is_removed then remove_from_fifo(entry) end
  end
  redis.call('ZREM', Key.waiting_index, id)
  redis.call('ZREM', Key.deadlines, id)
end
--@end
