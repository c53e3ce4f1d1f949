-- Counts the members of a sorted set with a score up to `time`. This is a binary search by rank, because a user's
-- ACL rules may not allow ZCOUNT.
local function count(set, time)
  local low, high = 0, redis.call('ZCARD', set)
  while low < high do
    local middle = math.floor((low + high) / 2)
    if tonumber(redis.call('ZRANGE', set, middle, middle, 'WITHSCORES')[2]) <= time then
      low = middle + 1
    else
      high = middle
    end
  end
  return low
end

return { count = count }
