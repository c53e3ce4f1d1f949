--! keys: ...8
--! args: sources ...
--! flags: no-writes
--! returns: for each lane the sequence and the time of its newest job that was made before the time given for it, or 0 twice
-- Looks at many lanes of one server in one call, eight keys a lane: defs, run, fifo, aside, leases, completed, cancelled, dlq.
-- sources: as for job_list.
--@include jobs/read/newest_first
local function made_at(hash, id) return tonumber(string.sub(redis.call('HGET', hash, id) or '', 1, 13)) or 0 end

-- Jobs were made in the order of their sequences: growing steps from the newest on, then halves. The place of the first that was made before.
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
  local place = search(redis.call('ZCARD', set), limit, function(at) return made_at(hash, redis.call('ZRANGE', set, at, at)[1]) end)
  if place < 0 then return 0, 0 end
  local found = redis.call('ZRANGE', set, place, place, 'WITHSCORES')
  return tonumber(found[2]), made_at(hash, found[1])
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
    local made = made_at(hash, found[index])
    if made < limit then return found[index + 1], made end
  end
  return 0, 0
end

local PLACES, answer = { a = 3, c = 5, k = 6, d = 7 }, {}
for at = 1, #KEYS, 8 do
  local limit, sequence, made = tonumber(ARGV[args_read + (at + 7) / 8]), 0, 0
  for letter in string.gmatch(sources, '.') do
    local number, time = 0, 0
    if letter == 'f' then number, time = newest_fresh(KEYS[at + 2], limit)
    elseif letter == 'l' then number, time = newest_running(KEYS[at + 4], KEYS[at], KEYS[at + 1], limit)
    else number, time = newest_of(KEYS[at + PLACES[letter]], KEYS[at], limit) end
    if number > sequence then sequence, made = number, time end
  end
  add(answer, sequence, made)
end
return answer
