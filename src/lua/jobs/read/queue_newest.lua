-- Finds the newest job before a given time in many queues on one server, so that a listing can skip most queues.
--
--! keys per queue: definitions runs fifo waiting_index leases completed cancelled dlq
--! args:
--!   sources  the keys to search, each as a `Source`
--!   order    `newest`, or `oldest` to mirror all sequences and times (see newest_first.lua)
--! args per queue:
--!   created_before
--! returns: per queue, the sequence and creation time of that job, or 0 and 0
--! flags: no-writes
--@include jobs/read/newest_first

-- Returns the creation time from a definition or from an entry of `Key.fifo`, which both start with it.
local function time_in(text)
  local time = tonumber(Definition.created(text))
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

-- Each `newest_` function returns a sequence and a creation time, or 0 and 0.
local function newest_in_set(set, definitions, created_before)
  local rank = search_newest(redis.call('ZCARD', set), created_before, function(index)
    return created_at(definitions, redis.call('ZRANGE', set, mirror_index(index), mirror_index(index))[1])
  end)
  if rank < 0 then return 0, 0 end
  local member_and_score = redis.call('ZRANGE', set, mirror_index(rank), mirror_index(rank), 'WITHSCORES')
  return mirror_sequence(tonumber(member_and_score[2])), created_at(definitions, member_and_score[1])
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

local function newest_running(leases, definitions, runs, created_before)
  local rows = redis.call('EXISTS', leases) == 1 and running_before(leases, runs, math.huge) or {}
  for index = 1, #rows, 2 do
    local created = created_at(definitions, rows[index])
    if created < created_before then return rows[index + 1], created end
  end
  return 0, 0
end

local reply = {}
for queue_index = 1, #KEYS / 8 do -- 8 keys per queue
  local definitions, runs, fifo, waiting_index, leases, completed, cancelled, dlq =
    unpack(KEYS, queue_index * 8 - 7, queue_index * 8)
  local sets = {
    [Source.WAITING_INDEX] = waiting_index,
    [Source.COMPLETED] = completed,
    [Source.CANCELLED] = cancelled,
    [Source.DLQ] = dlq,
  }
  local created_before = tonumber(ARGV[args_read + queue_index])
  local newest_sequence, newest_created = 0, 0
  for source in string.gmatch(sources, '.') do
    local sequence, created = 0, 0
    if source == Source.FIFO then
      sequence, created = newest_in_fifo(fifo, created_before)
    elseif source == Source.LEASES then
      sequence, created = newest_running(leases, definitions, runs, created_before)
    else
      sequence, created = newest_in_set(sets[source], definitions, created_before)
    end
    if sequence > newest_sequence then
      newest_sequence, newest_created = sequence, created
    end
  end
  add_pair(reply, newest_sequence, newest_created)
end
return reply
