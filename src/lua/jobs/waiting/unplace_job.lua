--@include lib/job_record
--@include limits/parked_member
--@if topic
--@include limits/type_label
-- As unplace.lua, in a topic: a job leaves its line where it ends.
local function unplace(id, head)
  local later = delayed_member(id, head)
  redis.call('ZREM', scheduled, later)
  redis.call('ZREM', retrying, later)
  redis.call('ZREM', aside, id)
  redis.call('ZREM', deadlines, id)
  local place = redis.call('HGET', places, id)
  if not place then return end
  redis.call('ZREM', heads, head_member(place, id))
  if redis.call('EXISTS', parked) == 0 then return end
  local type_ = type_in(redis.call('HGET', defs, id) or '') or ''
  redis.call('ZREM', parked, parked_member(label_of(type_), 0, string.sub(place, 32, 44) .. head.sequence .. id))
end
--@else
-- Nothing but removed entries is left: then fifo goes, so that one that exists has something to run.
local function drop_removed()
  local removed = tonumber(redis.call('HGET', meta, 'removed') or 0)
  if removed == 0 then return end
  if removed >= redis.call('LLEN', fifo) then
    redis.call('DEL', fifo)
    redis.call('HDEL', meta, 'removed')
  end
end

-- Takes jobs from where they wait.
local GUESSES = 8

-- Redis walks a list to reach an index, so only its ends are cheap. Sequences grow about evenly along fifo: the last two looks say where an
-- entry should be, and in a lane of plain jobs it is there. Where that keeps failing, what is left is halved.
local function index_in_fifo(entry)
  local order, wanted = string.sub(entry, 1, 27), tonumber(string.sub(entry, 14, 27)) or 0
  local low, high = 0, redis.call('LLEN', fifo) - 1
  local at, looks, last_at, last = 0, 0, 0, 0
  while low <= high do
    local found = redis.call('LINDEX', fifo, at)
    if string.sub(found, 1, 27) == order then return found == entry and at end
    if string.sub(found, 1, 27) < order then low = at + 1 else high = at - 1 end
    local sequence, guess = tonumber(string.match(string.sub(found, 14, 27), '^%d+$') or 0), (low + high) / 2
    looks = looks + 1
    if looks == 1 then
      guess = high
    elseif looks <= GUESSES and sequence ~= last then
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

local function unpark(id, head, entry)
  if redis.call('EXISTS', parked) == 0 then return false end
  local key = redis.call('HGET', concurrency, id)
  return key and redis.call('ZREM', parked, parked_member(key, head.priority, entry)) == 1
end

-- Takes a job from wherever it waits. `run` is nil for one that never ran.
local function unplace(id, head, run)
  local later = delayed_member(id, head)
  if redis.call('ZREM', scheduled, later) + redis.call('ZREM', retrying, later) == 0 then
    local at = run and run.run_at or (head.run_at ~= '' and head.run_at) or head.created
    local entry = ready_entry(id, head, at)
    local is_found = redis.call('ZREM', ready, entry) == 1 or unpark(id, head, entry)
    if not is_found then remove_from_fifo(entry) end
  end
  redis.call('ZREM', aside, id)
  redis.call('ZREM', deadlines, id)
end
--@end
