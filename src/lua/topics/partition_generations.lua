-- Which partitions may start something. `partitions` and `before` in meta: generation and number of those of today and, after a change, of those
-- before. A new partition waits for the old ones that can have its keys: those equal to it modulo what both numbers can be divided by.
local function generation_of(text)
  local letter, count = string.match(text or '', '^([ab])(%d+)$')
  return letter, tonumber(count)
end

local function divisor_of(a, b)
  while b > 0 do a, b = b, a % b end
  return a
end

-- A function that tells it of one partition.
local function gate_of_partitions()
  local state = redis.call('HMGET', meta, 'partitions', 'before')
  local letter, count = generation_of(state[1])
  local old, before = generation_of(state[2])
  if not old or not letter or not first_of(old) then return function() return true end end
  local step, is_taken = divisor_of(before, count), {}
  return function(partition)
    if string.sub(partition, 1, 1) == old then return true end
    for number = tonumber(string.sub(partition, 2), 16) % step, before - 1, step do
      if is_taken[number] == nil then is_taken[number] = first_of(old .. string.format('%02x', number)) ~= nil end
      -- @guard redis-new-partition-waits-for-old-jobs
      if is_taken[number] then return false end
    end
    return true
  end
end
