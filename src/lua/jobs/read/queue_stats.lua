--! keys: ...11
--! args:
--! flags: no-writes
--! returns: per queue: paused, orphans, queued, scheduled, retry_wait, running, completed, cancelled, dlq, run time of the oldest runnable job or empty, now, scheduled jobs that wait for parents or for their key, due scheduled jobs, due retry_wait jobs
-- Counts the jobs of many queues on one server. Counts are the sizes of the sets, so they cannot drift. Each queue has
-- eleven keys: meta, fifo, ready, scheduled, retrying, leases, completed, cancelled, dlq, parked, waits.
--@include lib/now
--@include lib/count_due
--@include limits/pause_end
local PRIORITIES_MAX, PARKED_GROUPS_MAX = 100, 500

local function oldest_fresh(key)
  -- The first entry is almost always a job, and not the placeholder of a cancelled one.
  for _, last in ipairs({ 0, 999 }) do
    for _, entry in ipairs(redis.call('LRANGE', key, 0, last)) do
      if #entry > 27 then return string.sub(entry, 1, 13) end
    end
  end
end

local function earlier(oldest, at)
  return (not oldest or at < oldest) and at or oldest
end

-- Within each priority, the first entry is the oldest.
local function oldest_of(set, oldest)
  local first = redis.call('ZRANGE', set, 0, 0, 'WITHSCORES')
  for _ = 1, PRIORITIES_MAX do
    if not first[1] then break end
    oldest = earlier(oldest, string.sub(first[1], 1, 13))
    first = redis.call('ZRANGEBYSCORE', set, '(' .. first[2], '+inf', 'WITHSCORES', 'LIMIT', 0, 1)
  end
  return oldest
end

-- The same holds for each key and priority in `parked`. With more groups than are read, the result is a sample.
local function oldest_parked(set, oldest)
  local from = '-'
  for _ = 1, PARKED_GROUPS_MAX do
    local member = redis.call('ZRANGEBYLEX', set, from, '+', 'LIMIT', 0, 1)[1]
    if not member then break end
    oldest, from = earlier(oldest, string.sub(member, 51, 63)), '(' .. string.sub(member, 1, 50) .. ':'
  end
  return oldest
end

local time = string.format('%.0f', now)
local counts = {}
for at = 1, #KEYS, 11 do
  local state = redis.call('HMGET', KEYS[at], 'paused', 'removed', 'orphans', 'follow_ups')
  local deferred_count = redis.call('ZCARD', KEYS[at + 9])
  local oldest = oldest_of(KEYS[at + 2], oldest_fresh(KEYS[at + 1]))
  if deferred_count > 0 then oldest = oldest_parked(KEYS[at + 9], oldest) end
  local due = { 0, 0 }
  for index = 1, 2 do
    local set = KEYS[at + 2 + index]
    local first = tonumber(redis.call('ZRANGE', set, 0, 0, 'WITHSCORES')[2])
    if first and first <= now then
      due[index] = count_due(set, now)
      oldest = earlier(oldest, string.format('%013.0f', first))
    end
  end
  counts[#counts + 1] = is_pause_active(state[1]) and 1 or 0
  counts[#counts + 1] = tonumber(state[3] or 0) or 0
  counts[#counts + 1] = redis.call('LLEN', KEYS[at + 1]) + redis.call('ZCARD', KEYS[at + 2]) + deferred_count - (tonumber(state[2] or 0) or 0)
  for place = 3, 8 do counts[#counts + 1] = redis.call('ZCARD', KEYS[at + place]) end
  counts[#counts + 1] = oldest or ''
  counts[#counts + 1] = time
  counts[#counts + 1] = redis.call('HLEN', KEYS[at + 10]) + (tonumber(state[4] or 0) or 0)
  counts[#counts + 1] = due[1]
  counts[#counts + 1] = due[2]
end
return counts
