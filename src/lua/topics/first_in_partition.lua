-- Returns the first member in `line` of a partition, or of a whole generation of partitions.
local function first_in_partition(partition)
  return redis.call('ZRANGEBYLEX', line, '[' .. partition, '(' .. partition .. '~', 'LIMIT', 0, 1)[1]
end
