-- Decides which partitions may start jobs after the partition count changed. In `meta`, `partitions` is the current
-- generation and count, and `before` is the previous one. A new partition waits for every old partition that can hold
-- the same keys, which are those with the same number modulo the greatest common divisor of the two counts.
--
-- A generation is stored as its letter and partition count, such as `a16`. The letter alternates between a and b.
local function parse_generation(text)
  local letter, count = string.match(text or '', '^([ab])(%d+)$')
  return letter, tonumber(count)
end

local function greatest_common_divisor(a, b)
  while b > 0 do
    a, b = b, a % b
  end
  return a
end

-- Returns a function that says whether a partition may start jobs.
local function partition_barrier()
  local generations = redis.call('HMGET', meta, 'partitions', 'before')
  local generation, count = parse_generation(generations[1])
  local old_generation, old_count = parse_generation(generations[2])
  if not old_generation or not generation or not first_in_partition(old_generation) then
    return function()
      return true
    end
  end
  local step, has_old_jobs = greatest_common_divisor(old_count, count), {}
  return function(partition)
    if string.sub(partition, 1, 1) == old_generation then return true end
    for old_number = tonumber(string.sub(partition, 2), 16) % step, old_count - 1, step do
      if has_old_jobs[old_number] == nil then
        local old_partition = old_generation .. string.format('%02x', old_number)
        has_old_jobs[old_number] = first_in_partition(old_partition) ~= nil
      end
      -- @guard redis-new-partition-waits-for-old-jobs
      if has_old_jobs[old_number] then return false end
    end
    return true
  end
end
