--@include lib/batch
-- Lists a queue's jobs before a given sequence, newest first, as a flat list of ids and sequences.
local RUNNING_MAX = 10000

-- Leases are not ordered by sequence. There are only as many as workers have slots, so all are read, up to a bound.
local function running_before(set, hash, before)
  local ids, found, flat = redis.call('ZRANGE', set, -RUNNING_MAX, -1), {}, {}
  for index, text in ipairs(read('HMGET', hash, ids)) do
    -- The sequence precedes the three times at the end of an unfinished job's `run` record.
    local sequence = tonumber(text and string.match(text, '|(%d+)|%d*,%d+,%-?%d+$') or nil)
    if sequence and sequence < before then found[#found + 1] = { ids[index], sequence } end
  end
  table.sort(found, function(a, b) return a[2] > b[2] end)
  for _, each in ipairs(found) do add(flat, each[1], each[2]) end
  return flat
end

-- `fifo` is ordered by sequence. An entry without an id is the placeholder of a cancelled job.
local function fresh_before(key, before, limit)
  local low, high, flat = 0, redis.call('LLEN', key), {}
  while low < high do
    local middle = math.floor((low + high) / 2)
    local sequence = tonumber(string.sub(redis.call('LINDEX', key, middle), 14, 27)) or 0
    if sequence >= before then high = middle else low = middle + 1 end
  end
  while high > 0 and #flat < limit * 2 do
    local from = math.max(0, high - 500)
    local entries = redis.call('LRANGE', key, from, high - 1)
    for index = #entries, 1, -1 do
      local entry = entries[index]
      if #entry > 27 and #flat < limit * 2 then add(flat, string.sub(entry, 28), tonumber(string.sub(entry, 14, 27)) or 0) end
    end
    high = from
  end
  return flat
end

local function indexed_before(set, before, limit)
  local from = string.format('(%.0f', before)
  local found = redis.call('ZREVRANGEBYSCORE', set, from, '-inf', 'WITHSCORES', 'LIMIT', 0, limit)
  for index = 2, #found, 2 do found[index] = tonumber(found[index]) end
  return found
end
