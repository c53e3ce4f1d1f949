-- Finds the newest job before a given time in many queues on one server, so that a listing can skip most queues.
-- A job is identified by its sequence: its number in the queue's order of arrival.
-- For an oldest-first listing, the `mirror_` functions count from the other end, so the same code finds the oldest job.
--
--! keys per queue: definitions runs fifo waiting_index leases completed cancelled dlq
--! args:
--!   sources  the keys to search, each as a `Source`
--!   order    `newest`, or `oldest` to mirror all sequences and times (see newest_first.lua)
--! args per queue:
--!   created_before
--! returns: per queue that was searched, the sequence and creation time of that job, or 0 and 0
--! flags: no-writes

local bulk = require('lib/bulk')
local newest_first = require('jobs/read/newest_first')

local KEYS_PER_QUEUE = 8
-- Definitions include their payloads, so the script starts no further queue after this much. The caller asks again.
local bytes_left = 1024 * 1024

-- Returns the creation time from a definition or from an entry of `Key.fifo`, which both start with it.
local function leading_time(text)
  local time = tonumber(Definition.created(text))
  return time and newest_first.mirror_time(time) or 0
end

local function created_at(definitions, id)
  local definition = redis.call('HGET', definitions, id) or ''
  bytes_left = bytes_left - #definition
  return leading_time(definition)
end

-- Searches `count` jobs in arrival order, where `time_of(index)` is a job's creation time. Returns the index of the
-- newest job created before `created_before`, or -1. That job is usually near the end, so the search steps back from
-- there in doubling steps before it bisects.
local function search_newest(count, created_before, time_of)
  local high, low, step = count, count - 1, 1
  while low >= 0 and time_of(low) >= created_before do
    high, low, step = low, low - step, step * 2
  end
  return newest_first.bisect(math.max(low + 1, 0), high, created_before, time_of) - 1
end

-- Each `newest_` function returns a sequence and a creation time, or 0 and 0.
local function newest_in_set(set, definitions, created_before)
  local rank = search_newest(redis.call('ZCARD', set), created_before, function(index)
    local stored_index = newest_first.mirror_index(index)
    return created_at(definitions, redis.call('ZRANGE', set, stored_index, stored_index)[1])
  end)
  if rank < 0 then return 0, 0 end
  local member_and_score =
    redis.call('ZRANGE', set, newest_first.mirror_index(rank), newest_first.mirror_index(rank), 'WITHSCORES')
  return newest_first.mirror_sequence(tonumber(member_and_score[2])), created_at(definitions, member_and_score[1])
end

local function newest_in_fifo(fifo, created_before)
  local function entry_at(index)
    return redis.call('LINDEX', fifo, newest_first.mirror_index(index))
  end
  local position = search_newest(redis.call('LLEN', fifo), created_before, function(index)
    return leading_time(entry_at(index))
  end)
  if position < 0 then return 0, 0 end
  return newest_first.fifo_sequence(entry_at(position)), leading_time(entry_at(position))
end

local function newest_running(leases, definitions, runs, created_before)
  for _, job in ipairs(newest_first.running_before(leases, runs, math.huge)) do
    local created = created_at(definitions, job.id)
    if created < created_before then return job.sequence, created end
  end
  return 0, 0
end

local function newest_in_queue(first_key, created_before)
  local definitions, runs, fifo, waiting_index, leases, completed, cancelled, dlq =
    unpack(KEYS, first_key, first_key + KEYS_PER_QUEUE - 1)
  local sets = {
    [Source.WAITING_INDEX] = waiting_index,
    [Source.COMPLETED] = completed,
    [Source.CANCELLED] = cancelled,
    [Source.DLQ] = dlq,
  }
  local function newest_in(source)
    if source == Source.FIFO then return newest_in_fifo(fifo, created_before) end
    if source == Source.LEASES then return newest_running(leases, definitions, runs, created_before) end
    return newest_in_set(sets[source], definitions, created_before)
  end
  local newest_sequence, newest_created = 0, 0
  for source in string.gmatch(sources, '.') do
    local sequence, created = newest_in(source)
    if sequence > newest_sequence then
      newest_sequence, newest_created = sequence, created
    end
  end
  return newest_sequence, newest_created
end

newest_first.set_order(order)
local reply = {}
for index = 1, #KEYS / KEYS_PER_QUEUE do
  local first_key = (index - 1) * KEYS_PER_QUEUE + 1
  bulk.add_pair(reply, newest_in_queue(first_key, tonumber(ARGV[args_read + index])))
  if bytes_left <= 0 then break end
end
return reply
