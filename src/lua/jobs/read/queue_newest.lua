--! keys: ...8
--! args: sources order ...
--! flags: no-writes
--! returns: per queue, the sequence and creation time of its newest job created before the given time, or 0 and 0
-- Checks many queues on one server in one call. Each queue has eight keys: defs, run, fifo, aside, leases, completed,
-- cancelled, dlq. `sources` and `order` are the same as in job_list.
--@include jobs/read/newest_first
-- A definition and a `fifo` entry both start with the 13-digit creation time. In an entry, the sequence follows.
local function time_in(text)
  local time = tonumber(string.sub(text, 1, 13))
  return time and mirror_time(time) or 0
end

local function created_at(hash, id)
  return time_in(redis.call('HGET', hash, id) or '')
end

-- Returns the index of the newest job created before `created_before`. Creation times follow the sequence order, so
-- this is an exponential search from the newest job, followed by bisection.
local function search_newest(count, created_before, time_of)
  local high, low, step = count, count - 1, 1
  while low >= 0 and time_of(low) >= created_before do
    high, low, step = low, low - step, step * 2
  end
  low = math.max(low, -1)
  while high - low > 1 do
    local middle = math.floor((low + high) / 2)
    if time_of(middle) >= created_before then
      high = middle
    else
      low = middle
    end
  end
  return low
end

local function newest_in_set(set, defs, created_before)
  local rank = search_newest(redis.call('ZCARD', set), created_before, function(index)
    return created_at(defs, redis.call('ZRANGE', set, mirror_index(index), mirror_index(index))[1])
  end)
  if rank < 0 then return 0, 0 end
  local member_and_score = redis.call('ZRANGE', set, mirror_index(rank), mirror_index(rank), 'WITHSCORES')
  return mirror_sequence(tonumber(member_and_score[2])), created_at(defs, member_and_score[1])
end

local function newest_in_fifo(fifo, created_before)
  local function entry(index)
    return redis.call('LINDEX', fifo, mirror_index(index))
  end
  local position = search_newest(redis.call('LLEN', fifo), created_before, function(index)
    return time_in(entry(index))
  end)
  if position < 0 then return 0, 0 end
  return fifo_sequence(entry(position)), time_in(entry(position))
end

local function newest_running(leases, defs, run, created_before)
  local rows = redis.call('EXISTS', leases) == 1 and running_before(leases, run, math.huge) or {}
  for index = 1, #rows, 2 do
    local created = created_at(defs, rows[index])
    if created < created_before then return rows[index + 1], created end
  end
  return 0, 0
end

local reply = {}
for queue_index = 1, #KEYS / 8 do
  local defs, run, fifo, aside, leases, completed, cancelled, dlq = unpack(KEYS, queue_index * 8 - 7, queue_index * 8)
  local sets = { a = aside, c = completed, k = cancelled, d = dlq }
  local created_before, newest_sequence, newest_created = tonumber(ARGV[args_read + queue_index]), 0, 0
  for letter in string.gmatch(sources, '.') do
    local sequence, created = 0, 0
    if letter == 'f' then
      sequence, created = newest_in_fifo(fifo, created_before)
    elseif letter == 'l' then
      sequence, created = newest_running(leases, defs, run, created_before)
    else
      sequence, created = newest_in_set(sets[letter], defs, created_before)
    end
    if sequence > newest_sequence then
      newest_sequence, newest_created = sequence, created
    end
  end
  add(reply, newest_sequence, newest_created)
end
return reply
