-- The first member of a partition in `line`, or of a whole generation of partitions.
local function first_of(partition)
  return redis.call('ZRANGEBYLEX', line, '[' .. partition, '(' .. partition .. '~', 'LIMIT', 0, 1)[1]
end
