-- Lists the jobs in one Redis key that arrived before a given job, newest first. A job is `{ id, sequence }`, where the
-- sequence is its number in the queue's order of arrival.
--
-- After `set_order('oldest')`, all sequences, times and list indexes are mirrored: counted from the
-- other end. The oldest job then looks like the newest, so the callers need no second code path.

local bulk = require('lib/bulk')

local RUNNING_MAX, FIFO_PAGE_SIZE = 10000, 500
local is_mirrored = false

local function set_order(order)
  is_mirrored = order == 'oldest'
end

-- Each function is its own inverse. A sequence has 14 digits, and a time has 13.
local function mirror_sequence(sequence)
  return is_mirrored and 1e14 - sequence or sequence
end

local function mirror_time(time)
  return is_mirrored and 1e13 - time or time
end

local function mirror_index(index)
  return is_mirrored and -1 - index or index
end

local function fifo_sequence(entry)
  return mirror_sequence(tonumber(Entry.sequence(entry)) or 0)
end

local function sort_newest_first(jobs)
  table.sort(jobs, function(a, b)
    return a.sequence > b.sequence
  end)
  return jobs
end

-- Lists the running jobs. Leases are not ordered by sequence, so all are read and sorted, up to RUNNING_MAX. There are
-- only as many as workers have slots.
local function running_before(leases, runs, before)
  local ids, jobs = redis.call('ZRANGE', leases, -RUNNING_MAX, -1), {}
  for index, run_record in ipairs(bulk.read('HMGET', runs, ids)) do
    local sequence = tonumber(run_record and RunRecord.sequence_if_unfinished(run_record) or nil)
    sequence = sequence and mirror_sequence(sequence)
    if sequence and sequence < before then jobs[#jobs + 1] = { id = ids[index], sequence = sequence } end
  end
  return sort_newest_first(jobs)
end

-- Binary search: returns the first index from `low` at which `value_at` reaches `bound`, or `high` if there is none.
local function bisect(low, high, bound, value_at)
  while low < high do
    local middle = math.floor((low + high) / 2)
    if value_at(middle) >= bound then
      high = middle
    else
      low = middle + 1
    end
  end
  return low
end

-- `fifo` is a list in sequence order. This finds `before`, then reads backwards in pages.
local function fifo_before(fifo, before, limit)
  local jobs = {}
  local page_end = bisect(0, redis.call('LLEN', fifo), before, function(index)
    return fifo_sequence(redis.call('LINDEX', fifo, mirror_index(index)))
  end)
  while page_end > 0 do
    local page_start = math.max(0, page_end - FIFO_PAGE_SIZE)
    local first, last = mirror_index(page_start), mirror_index(page_end - 1)
    local entries = redis.call('LRANGE', fifo, math.min(first, last), math.max(first, last))
    for index = 1, #entries do
      -- LRANGE returns the stored order, so walk it backwards unless the order is mirrored.
      local entry = entries[is_mirrored and index or #entries + 1 - index]
      -- A removed job leaves an entry without an id.
      if Entry.has_job(entry) then jobs[#jobs + 1] = { id = Entry.id(entry), sequence = fifo_sequence(entry) } end
      if #jobs >= limit then return jobs end
    end
    page_end = page_start
  end
  return jobs
end

-- Lists the jobs of a sorted set whose members are ids, scored by sequence.
local function indexed_before(set, before, limit)
  local bound, jobs = '(' .. Format.integer(mirror_sequence(before)), {}
  local scored_ids = is_mirrored and redis.call('ZRANGEBYSCORE', set, bound, '+inf', 'WITHSCORES', 'LIMIT', 0, limit)
    or redis.call('ZREVRANGEBYSCORE', set, bound, '-inf', 'WITHSCORES', 'LIMIT', 0, limit)
  for id, sequence in bulk.each_pair(scored_ids) do
    jobs[#jobs + 1] = { id = id, sequence = mirror_sequence(tonumber(sequence)) }
  end
  return jobs
end

-- Lists the jobs of a sorted set of `SequenceMember`s that start with `digest`.
local function history_before(set, digest, before, limit)
  local bound = '(' .. digest .. Format.sequence(mirror_sequence(math.min(before, is_mirrored and 1e14 or 1e14 - 1)))
  local jobs, members = {}, nil
  if is_mirrored then
    -- No id starts with the highest byte, so this skips the job at the bound.
    members = redis.call('ZRANGEBYLEX', set, bound .. '\255', '(' .. digest .. SortsAfter.DIGITS, 'LIMIT', 0, limit)
  else
    members = redis.call('ZRANGE', set, bound, '[' .. digest, 'BYLEX', 'REV', 'LIMIT', 0, limit)
  end
  for index, member in ipairs(members) do
    local sequence = tonumber(SequenceMember.number(member))
    jobs[index] = { id = SequenceMember.id(member), sequence = mirror_sequence(sequence) }
  end
  return jobs
end

return {
  history_before = history_before,
  set_order = set_order,
  mirror_sequence = mirror_sequence,
  mirror_time = mirror_time,
  mirror_index = mirror_index,
  fifo_sequence = fifo_sequence,
  sort_newest_first = sort_newest_first,
  running_before = running_before,
  bisect = bisect,
  fifo_before = fifo_before,
  indexed_before = indexed_before,
}
