--@include lib/batch
--@include topics/first_in_partition
-- The lines of a topic. `line`: of each unfinished job `<partition 3><place 14><sequence 14><id>`, all with score 0, so that the first of a partition is
-- one look-up. `places`: by id the same without the id, then the time from which it can run in 13 digits. `heads`: `<sequence><partition><id>` of the
-- first of each line by that time, unless it runs or waits for its time. A partition is the letter of its generation and its number in two hexadecimal digits.
local AHEAD = string.rep(' ', 28)
redis.call('ZCARD', line)
redis.call('ZCARD', heads)
redis.call('HLEN', places)
-- Partitions that may want another head, and those that were given one here.
local vacated, filled = {}, {}

-- Behind the time is where a job stood that others were put before.
local function sequence_of(place)
  return #place > 44 and string.sub(place, 59, 72) or string.sub(place, 18, 31)
end

local function head_member(place, id)
  return sequence_of(place) .. string.sub(place, 1, 3) .. id
end

-- Takes jobs out of their lines, wherever they stand there.
local function leave(ids)
  local members = {}
  for index, place in ipairs(read('HMGET', places, ids)) do
    if place then
      members[#members + 1] = string.sub(place, 1, 31) .. ids[index]
      vacated[string.sub(place, 1, 3)] = true
    end
  end
  write('ZREM', line, members)
end

-- Whether any job waits for its time; `has_delayed` is nothing until it is asked.
local has_delayed = nil
local function is_any_delayed()
  if has_delayed == nil then has_delayed = redis.call('EXISTS', scheduled, retrying) > 0 end
  return has_delayed
end

local function is_delayed(place, id)
  local member = sequence_of(place) .. '0:' .. id
  return redis.call('ZSCORE', scheduled, member) or redis.call('ZSCORE', retrying, member)
end

-- Puts the first job of each line that may lack its head among the heads, once it is ready.
local function fill_heads()
  local ids, fresh = {}, {}
  for partition in pairs(vacated) do
    local first = first_of(partition)
    if first then ids[#ids + 1] = string.sub(first, 32) end
  end
  vacated = {}
  if #ids == 0 then return end
  local runs, may_wait = read('HMGET', run, ids), is_any_delayed()
  for index, place in ipairs(read('HMGET', places, ids)) do
    local is_running = runs[index] and string.find(runs[index], '^[RX]')
    if place and not is_running and not (may_wait and is_delayed(place, ids[index])) then
      add(fresh, string.sub(place, 32, 44), head_member(place, ids[index]))
      filled[string.sub(place, 1, 3)] = true
    end
  end
  write('ZADD', heads, fresh)
end
