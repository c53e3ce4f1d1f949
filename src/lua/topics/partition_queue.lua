--@include lib/batch
--@include topics/first_in_partition
-- The partition queues of a topic. A partition is its generation letter and its number as two hexadecimal digits.
-- - `line` holds `<partition 3><position 14><sequence 14><id>` for each unfinished job, all with score 0, so one lookup
--   finds the first job of a partition.
-- - `places` maps an id to its placement: `<partition 3><position 14><sequence 14><run_at 13>`. The fields start at
--   characters 1, 4, 18 and 32.
-- - `heads` holds `<sequence><partition><id>` for the first job of each partition, scored by run time, unless that job
--   is running or delayed.

-- Replaces position and sequence to put a job first in its partition, because spaces sort before digits.
local FRONT_POSITION = string.rep(' ', 28)
-- Check the key types before any write.
redis.call('ZCARD', line)
redis.call('ZCARD', heads)
redis.call('HLEN', places)
-- The partitions that may need a new head, and the partitions that got one in this call.
local partitions_needing_head, partitions_with_new_head = {}, {}

-- If a replay was inserted before a started job, that job's original position and sequence follow the run time.
local function placement_sequence(placement)
  return #placement > 44 and string.sub(placement, 59, 72) or string.sub(placement, 18, 31)
end

local function head_member(placement, id)
  return placement_sequence(placement) .. string.sub(placement, 1, 3) .. id
end

-- Removes jobs from their partition queues, at any position.
local function leave_partitions(ids)
  local members = {}
  for index, placement in ipairs(read('HMGET', places, ids)) do
    if placement then
      members[#members + 1] = string.sub(placement, 1, 31) .. ids[index]
      partitions_needing_head[string.sub(placement, 1, 3)] = true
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

local function is_delayed(placement, id)
  local member = placement_sequence(placement) .. '0:' .. id
  return redis.call('ZSCORE', scheduled, member) or redis.call('ZSCORE', retrying, member)
end

-- Adds the first job of each vacated partition to `heads`, if that job is runnable.
local function fill_heads()
  local ids, new_heads = {}, {}
  for partition in pairs(partitions_needing_head) do
    local first_member = first_in_partition(partition)
    if first_member then ids[#ids + 1] = string.sub(first_member, 32) end
  end
  partitions_needing_head = {}
  if #ids == 0 then return end
  local runs, may_be_delayed = read('HMGET', run, ids), is_any_delayed()
  for index, placement in ipairs(read('HMGET', places, ids)) do
    -- A `run` record starts with its state: R is running, and X is running with a cancellation request.
    local is_running = runs[index] and string.find(runs[index], '^[RX]')
    if placement and not is_running and not (may_be_delayed and is_delayed(placement, ids[index])) then
      add(new_heads, string.sub(placement, 32, 44), head_member(placement, ids[index]))
      partitions_with_new_head[string.sub(placement, 1, 3)] = true
    end
  end
  write('ZADD', heads, new_heads)
end
