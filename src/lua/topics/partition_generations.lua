-- Decides which partitions may start jobs after the partition count changed. In `meta`, `partitions` is the current
-- generation and count, and `before` is the previous one. A new partition waits for every old partition that can hold
-- the same keys, which are those with the same number modulo the greatest common divisor of the two counts.
local function parse_generation(text)
  local letter, count = string.match(text or '', '^([ab])(%d+)$')
  return letter, tonumber(count)
end

local function greatest_common_divisor(a, b)
  while b > 0 do a, b = b, a % b end
  return a
end

-- Returns a function that says whether a partition may start jobs.
local function partition_barrier()
  local state = redis.call('HMGET', meta, 'partitions', 'before')
  local letter, count = parse_generation(state[1])
  local old, before = parse_generation(state[2])
  if not old or not letter or not first_in_partition(old) then return function() return true end end
  local step, is_taken = greatest_common_divisor(before, count), {}
  return function(partition)
    if string.sub(partition, 1, 1) == old then return true end
    for number = tonumber(string.sub(partition, 2), 16) % step, before - 1, step do
      if is_taken[number] == nil then is_taken[number] = first_in_partition(old .. string.format('%02x', number)) ~= nil end
      -- @guard redis-new-partition-waits-for-old-jobs
      if is_taken[number] then return false end
    end
    return true
  end
end
