--@include lib/batch
--@include topics/first_in_partition
-- The partition queues of a topic. A partition is its generation letter and its number as two hexadecimal digits.
-- - `line` holds `<partition 3><position 14><sequence 14><id>` for each unfinished job, all with score 0, so one lookup
--   finds the first job of a partition.
-- - `places` maps an id to the same string without the id, followed by the job's 13-digit run time.
-- - `heads` holds `<sequence><partition><id>` for the first job of each partition, scored by run time, unless that job
--   is running or delayed.
local FRONT_POSITION = string.rep(' ', 28)
redis.call('ZCARD', line)
redis.call('ZCARD', heads)
redis.call('HLEN', places)
-- The partitions that may need a new head, and the partitions that got one in this call.
local vacated, filled = {}, {}

-- If a replay was inserted before a started job, that job's original position and sequence follow the run time.
local function sequence_of(place)
  return #place > 44 and string.sub(place, 59, 72) or string.sub(place, 18, 31)
end

local function head_member(place, id)
  return sequence_of(place) .. string.sub(place, 1, 3) .. id
end

-- Removes jobs from their partition queues, at any position.
local function leave_partitions(ids)
  local members = {}
  for index, place in ipairs(read('HMGET', places, ids)) do
    if place then
      members[#members + 1] = string.sub(place, 1, 31) .. ids[index]
      vacated[string.sub(place, 1, 3)] = true
    end
  end
  write('ZREM', line, members)
end

-- Whether any job is delayed. It is nil until `is_any_delayed` first reads it.
local has_delayed = nil
local function is_any_delayed()
  if has_delayed == nil then has_delayed = redis.call('EXISTS', scheduled, retrying) > 0 end
  return has_delayed
end

local function is_delayed(place, id)
  local member = sequence_of(place) .. '0:' .. id
  return redis.call('ZSCORE', scheduled, member) or redis.call('ZSCORE', retrying, member)
end

-- Adds the first job of each vacated partition to `heads`, if that job is runnable.
local function fill_heads()
  local ids, fresh = {}, {}
  for partition in pairs(vacated) do
    local first = first_in_partition(partition)
    if first then ids[#ids + 1] = string.sub(first, 32) end
  end
  vacated = {}
  if #ids == 0 then return end
  local runs, may_wait = read('HMGET', run, ids), is_any_delayed()
  for index, place in ipairs(read('HMGET', places, ids)) do
    -- A `run` record starts with its state: R is running, and X is running with a cancellation request.
    local is_running = runs[index] and string.find(runs[index], '^[RX]')
    if place and not is_running and not (may_wait and is_delayed(place, ids[index])) then
      add(fresh, string.sub(place, 32, 44), head_member(place, ids[index]))
      filled[string.sub(place, 1, 3)] = true
    end
  end
  write('ZADD', heads, fresh)
end
