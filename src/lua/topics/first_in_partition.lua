-- Returns the first member in `line` (see partition_queue.lua) of a partition, or of a whole generation of partitions.
-- Members start with their partition, and `~` sorts after every character that can follow it.
local function first_in_partition(partition)
  return redis.call('ZRANGEBYLEX', line, '[' .. partition, '(' .. partition .. '~', 'LIMIT', 0, 1)[1]
end
