--@include lib/batch
-- Lists a queue's jobs before a given sequence, newest first, as a flat list of ids and sequences.
local RUNNING_MAX = 10000

local function flatten_newest_first(jobs)
  table.sort(jobs, function(a, b)
    return a.sequence > b.sequence
  end)
  local rows = {}
  for _, job in ipairs(jobs) do
    add(rows, job.id, job.sequence)
  end
  return rows
end

-- Leases are not ordered by sequence. There are only as many as workers have slots, so all are read, up to a bound.
local function running_before(leases, run, before)
  local ids, jobs = redis.call('ZRANGE', leases, -RUNNING_MAX, -1), {}
  for index, run_text in ipairs(read('HMGET', run, ids)) do
    -- The sequence precedes the three times at the end of an unfinished job's `run` record.
    local sequence = tonumber(run_text and string.match(run_text, '|(%d+)|%d*,%d+,%-?%d+$') or nil)
    if sequence and sequence < before then jobs[#jobs + 1] = { id = ids[index], sequence = sequence } end
  end
  return flatten_newest_first(jobs)
end

-- `fifo` is ordered by sequence. An entry is `<run_at 13><sequence 14><id>`, or without an id the placeholder of a
-- removed job.
local function fifo_before(fifo, before, limit)
  local low, high, rows = 0, redis.call('LLEN', fifo), {}
  while low < high do
    local middle = math.floor((low + high) / 2)
    local sequence = tonumber(string.sub(redis.call('LINDEX', fifo, middle), 14, 27)) or 0
    if sequence >= before then
      high = middle
    else
      low = middle + 1
    end
  end
  while high > 0 and #rows < limit * 2 do
    local from = math.max(0, high - 500)
    local entries = redis.call('LRANGE', fifo, from, high - 1)
    for index = #entries, 1, -1 do
      local entry = entries[index]
      if #entry > 27 and #rows < limit * 2 then
        add(rows, string.sub(entry, 28), tonumber(string.sub(entry, 14, 27)) or 0)
      end
    end
    high = from
  end
  return rows
end

-- `set` is scored by sequence.
local function indexed_before(set, before, limit)
  local max_score = string.format('(%.0f', before)
  local rows = redis.call('ZREVRANGEBYSCORE', set, max_score, '-inf', 'WITHSCORES', 'LIMIT', 0, limit)
  for index = 2, #rows, 2 do
    rows[index] = tonumber(rows[index])
  end
  return rows
end
