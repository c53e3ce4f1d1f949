-- Each change of a topic's partition count starts a new `Generation` of partitions, while the old one drains. To keep
-- each key in order, a new partition waits for every old partition that can hold the same keys. Those have the same
-- number modulo the greatest common divisor of the two counts.

-- Returns the first `PartitionMember` of a partition, or of a whole generation if given only its letter.
local function first_in_partition(partition)
  return redis.call(
    'ZRANGEBYLEX', Key.partition_queues, '[' .. partition, '(' .. partition .. SortsAfter.ALL, 'LIMIT', 0, 1
  )[1]
end

-- Returns the generation's letter and partition count, or nil.
local function parse_generation(text)
  local letter, count = Generation.fields(text or '')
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
  local generations = redis.call('HMGET', Key.meta, Meta.GENERATION, Meta.OLD_GENERATION)
  local generation, count = parse_generation(generations[1])
  local old_generation, old_count = parse_generation(generations[2])
  if not old_generation or not generation or not first_in_partition(old_generation) then
    return function()
      return true
    end
  end
  local step, has_old_jobs = greatest_common_divisor(old_count, count), {}
  return function(partition)
    if Partition.generation(partition) == old_generation then return true end
    for old_number = tonumber(Partition.hex_number(partition), 16) % step, old_count - 1, step do
      if has_old_jobs[old_number] == nil then
        local old_partition = old_generation .. Format.partition_number(old_number)
        has_old_jobs[old_number] = first_in_partition(old_partition) ~= nil
      end
      -- @guard redis-new-partition-waits-for-old-jobs
      if has_old_jobs[old_number] then return false end
    end
    return true
  end
end
