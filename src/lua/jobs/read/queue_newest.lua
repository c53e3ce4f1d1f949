--! keys: ...8
--! args: sources ...
--! flags: no-writes
--! returns: per queue, the sequence and creation time of its newest job created before the given time, or 0 and 0
-- Checks many queues on one server in one call. Each queue has eight keys: defs, run, fifo, aside, leases, completed,
-- cancelled, dlq. `sources` is the same as in job_list.
--@include jobs/read/newest_first
local function created_at(hash, id) return tonumber(string.sub(redis.call('HGET', hash, id) or '', 1, 13)) or 0 end

-- Returns the index of the newest job created before `limit`. Creation times follow the sequence order, so this is an
-- exponential search from the newest job, followed by bisection.
local function search(count, limit, time_of)
  local high, low, step = count, count - 1, 1
  while low >= 0 and time_of(low) >= limit do high, low, step = low, low - step, step * 2 end
  low = math.max(low, -1)
  while high - low > 1 do
    local middle = math.floor((low + high) / 2)
    if time_of(middle) >= limit then high = middle else low = middle end
  end
  return low
end

local function newest_of(set, hash, limit)
  local place = search(redis.call('ZCARD', set), limit, function(at) return created_at(hash, redis.call('ZRANGE', set, at, at)[1]) end)
  if place < 0 then return 0, 0 end
  local found = redis.call('ZRANGE', set, place, place, 'WITHSCORES')
  return tonumber(found[2]), created_at(hash, found[1])
end

local function newest_fresh(key, limit)
  local function entry(at) return redis.call('LINDEX', key, at) end
  local place = search(redis.call('LLEN', key), limit, function(at) return tonumber(string.sub(entry(at), 1, 13)) or 0 end)
  if place < 0 then return 0, 0 end
  return tonumber(string.sub(entry(place), 14, 27)) or 0, tonumber(string.sub(entry(place), 1, 13)) or 0
end

local function newest_running(set, hash, texts, limit)
  local found = redis.call('EXISTS', set) == 1 and running_before(set, texts, math.huge) or {}
  for index = 1, #found, 2 do
    local created = created_at(hash, found[index])
    if created < limit then return found[index + 1], created end
  end
  return 0, 0
end

local PLACES, reply = { a = 3, c = 5, k = 6, d = 7 }, {}
for at = 1, #KEYS, 8 do
  local limit, sequence, created = tonumber(ARGV[args_read + (at + 7) / 8]), 0, 0
  for letter in string.gmatch(sources, '.') do
    local number, time = 0, 0
    if letter == 'f' then number, time = newest_fresh(KEYS[at + 2], limit)
    elseif letter == 'l' then number, time = newest_running(KEYS[at + 4], KEYS[at], KEYS[at + 1], limit)
    else number, time = newest_of(KEYS[at + PLACES[letter]], KEYS[at], limit) end
    if number > sequence then sequence, created = number, time end
  end
  add(reply, sequence, created)
end
return reply
