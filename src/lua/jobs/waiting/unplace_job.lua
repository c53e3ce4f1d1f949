--@include lib/job_record
--@include limits/parked_member
--@if topic
--@include limits/type_label
-- Removes a job from the keys in which it waits. It leaves its partition queue only when it finishes.
local function unplace(id, header)
  local later = delayed_member(id, header)
  redis.call('ZREM', scheduled, later)
  redis.call('ZREM', retrying, later)
  redis.call('ZREM', aside, id)
  redis.call('ZREM', deadlines, id)
  local place = redis.call('HGET', places, id)
  if not place then return end
  redis.call('ZREM', heads, head_member(place, id))
  if redis.call('EXISTS', parked) == 0 then return end
  local type_ = type_in(redis.call('HGET', defs, id) or '') or ''
  redis.call('ZREM', parked, parked_member(label_of(type_), 0, string.sub(place, 32, 44) .. header.sequence .. id))
end
--@else
-- Deletes `fifo` if it holds only placeholders, so that an existing `fifo` always has a runnable job.
local function drop_removed()
  local removed = tonumber(redis.call('HGET', meta, 'removed') or 0)
  if removed == 0 then return end
  if removed >= redis.call('LLEN', fifo) then
    redis.call('DEL', fifo)
    redis.call('HDEL', meta, 'removed')
  end
end

-- The number of interpolated probes before the search falls back to bisection.
local GUESSES = 8

-- Finds an entry in `fifo`. Redis walks a list to reach an index, so this uses as few probes as it can. Sequences grow
-- about evenly, so interpolating from the last two probes usually hits the entry at once.
local function index_in_fifo(entry)
  local order, wanted = string.sub(entry, 1, 27), tonumber(string.sub(entry, 14, 27)) or 0
  local low, high = 0, redis.call('LLEN', fifo) - 1
  local at, checks, last_at, last = 0, 0, 0, 0
  while low <= high do
    local found = redis.call('LINDEX', fifo, at)
    if string.sub(found, 1, 27) == order then return found == entry and at end
    if string.sub(found, 1, 27) < order then low = at + 1 else high = at - 1 end
    local sequence, guess = tonumber(string.match(string.sub(found, 14, 27), '^%d+$') or 0), (low + high) / 2
    checks = checks + 1
    if checks == 1 then
      guess = high
    elseif checks <= GUESSES and sequence ~= last then
      guess = at + (wanted - sequence) * (at - last_at) / (sequence - last)
    end
    last_at, last, at = at, sequence, math.max(low, math.min(high, math.floor(guess + 0.5)))
  end
end

local function remove_from_fifo(entry)
  local at = index_in_fifo(entry)
  if not at then return end
  redis.call('LSET', fifo, at, string.sub(entry, 1, 27))
  redis.call('HINCRBY', meta, 'removed', 1)
  drop_removed()
end

local function unpark(id, header, entry)
  if redis.call('EXISTS', parked) == 0 then return false end
  local key = redis.call('HGET', concurrency, id) or ''
  return redis.call('ZREM', parked, parked_member(key, header.priority, entry)) == 1
end

-- Removes a job from whichever key it waits in. `run` is nil for a job that never ran.
local function unplace(id, header, run)
  local later = delayed_member(id, header)
  if redis.call('ZREM', scheduled, later) + redis.call('ZREM', retrying, later) == 0 then
    local at = run and run.run_at or (header.run_at ~= '' and header.run_at) or header.created
    local entry = ready_entry(id, header, at)
    local is_found = redis.call('ZREM', ready, entry) == 1 or unpark(id, header, entry)
    if not is_found then remove_from_fifo(entry) end
  end
  redis.call('ZREM', aside, id)
  redis.call('ZREM', deadlines, id)
end
--@end
