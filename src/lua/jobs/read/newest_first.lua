-- Lists a queue's jobs before a given sequence, newest first, as a flat list of ids and sequences.
-- If the script's `order` is 'oldest', all sequences and creation times are mirrored, in arguments and in replies. The
-- oldest job then looks like the newest, so the callers need no second code path.
--@include lib/batch

local RUNNING_MAX = 10000
local is_mirrored = order == 'oldest'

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

local function flatten_newest_first(jobs)
  table.sort(jobs, function(a, b)
    return a.sequence > b.sequence
  end)
  local rows = {}
  for _, job in ipairs(jobs) do
    add_pair(rows, job.id, job.sequence)
  end
  return rows
end

-- Leases are not ordered by sequence. There are only as many as workers have slots, so all are read, up to a bound.
local function running_before(leases, runs, before)
  local ids, jobs = redis.call('ZRANGE', leases, -RUNNING_MAX, -1), {}
  for index, run_record in ipairs(batch_read('HMGET', runs, ids)) do
    local sequence = tonumber(run_record and RunRecord.sequence_if_unfinished(run_record) or nil)
    sequence = sequence and mirror_sequence(sequence)
    if sequence and sequence < before then jobs[#jobs + 1] = { id = ids[index], sequence = sequence } end
  end
  return flatten_newest_first(jobs)
end

-- `Key.fifo` is ordered by sequence. This finds `before` by bisection, then reads backwards in pages.
local function fifo_before(fifo, before, limit)
  local low, high, rows = 0, redis.call('LLEN', fifo), {}
  while low < high do
    local middle = math.floor((low + high) / 2)
    if fifo_sequence(redis.call('LINDEX', fifo, mirror_index(middle))) >= before then
      high = middle
    else
      low = middle + 1
    end
  end
  -- `rows` has two values per job. Each page has up to 500 entries.
  while high > 0 and #rows < limit * 2 do
    local from = math.max(0, high - 500)
    local first, last = mirror_index(from), mirror_index(high - 1)
    local entries = redis.call('LRANGE', fifo, math.min(first, last), math.max(first, last))
    for index = 1, #entries do
      local entry = entries[is_mirrored and index or #entries + 1 - index]
      if Entry.has_job(entry) and #rows < limit * 2 then add_pair(rows, Entry.id(entry), fifo_sequence(entry)) end
    end
    high = from
  end
  return rows
end

-- `set` is scored by sequence.
local function indexed_before(set, before, limit)
  local bound = string.format('(%.0f', mirror_sequence(before))
  local rows = is_mirrored and redis.call('ZRANGEBYSCORE', set, bound, '+inf', 'WITHSCORES', 'LIMIT', 0, limit)
    or redis.call('ZREVRANGEBYSCORE', set, bound, '-inf', 'WITHSCORES', 'LIMIT', 0, limit)
  for index = 2, #rows, 2 do
    rows[index] = mirror_sequence(tonumber(rows[index]))
  end
  return rows
end
