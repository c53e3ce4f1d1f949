-- Counts the jobs of many queues on one server. Counts are the sizes of the sets, so they cannot drift.
-- The reply omits the last queues if the first ones took many lookups. The caller asks for those again.
--
--! keys per queue: meta fifo ready scheduled retrying leases completed cancelled dlq parked blocked_children
--!   step_index closed_step_index
--! returns: one flat list, with these values per queue
--!   paused   1 or 0
--!   orphans  the entries that were dropped because their job did not exist
--!   counts   seven values: queued, scheduled, retrying, running, completed, cancelled and dead
--!   oldest   the run time of the oldest runnable job, or empty
--!   now      the server's time
--!   blocked  the scheduled jobs that wait for parents, their deduplication key or their sequence
--!   due      two values: the scheduled jobs and the retries that are due
--!   replayed the dead letters that were replayed
--! flags: no-writes

local clock = require('lib/clock')
local count_due = require('lib/count_due')
local queue_pause = require('limits/queue_pause')

local KEYS_PER_QUEUE = 13
-- These bound the search for the oldest runnable job.
local PRIORITIES_MAX, PARKED_GROUPS_MAX = 100, 500
-- About 5 ms, during which no worker can claim.
local LOOKUPS_MAX = 3000
local lookups = 0

local function oldest_in_fifo(key)
  -- A removed job leaves a placeholder entry in the list. That is rare, so try the first entry before reading 1,000.
  for _, last_index in ipairs({ 0, 999 }) do
    for _, entry in ipairs(redis.call('LRANGE', key, 0, last_index)) do
      if Entry.has_job(entry) then return Entry.run_at(entry) end
    end
  end
end

-- Times are strings of equal length, so they compare as text. `oldest` is the earliest so far, or nil.
local function earlier(oldest, run_at)
  return (not oldest or run_at < oldest) and run_at or oldest
end

-- `Key.ready` has one score per priority, and the first entry with each score is the oldest. This visits each score.
local function oldest_in_ready(set, oldest)
  local entry, score = unpack(redis.call('ZRANGE', set, 0, 0, 'WITHSCORES'))
  for _ = 1, PRIORITIES_MAX do
    if not entry then break end
    lookups = lookups + 1
    oldest = earlier(oldest, Entry.run_at(entry))
    entry, score = unpack(redis.call('ZRANGEBYSCORE', set, '(' .. score, '+inf', 'WITHSCORES', 'LIMIT', 0, 1))
  end
  return oldest
end

-- `Key.parked` has the runnable jobs that claims set aside, in groups by concurrency key and priority. The first job of
-- each group is its oldest. With more groups than are read, the result is a sample.
local function oldest_in_parked(set, oldest)
  local from = '-'
  for _ = 1, PARKED_GROUPS_MAX do
    local member = redis.call('ZRANGEBYLEX', set, from, '+', 'LIMIT', 0, 1)[1]
    if not member then break end
    lookups = lookups + 1
    oldest = earlier(oldest, Parked.run_at(member))
    -- Skip the other jobs with this key and priority.
    from = '(' .. Parked.digest_and_rank(member) .. SortsAfter.DIGITS
  end
  return oldest
end

local function read_stats(first_key)
  local meta, fifo, ready, scheduled, retrying, leases, completed, cancelled, dlq, parked, blocked_children =
    unpack(KEYS, first_key, first_key + KEYS_PER_QUEUE - 3)
  local step_index, closed_step_index = unpack(KEYS, first_key + KEYS_PER_QUEUE - 2, first_key + KEYS_PER_QUEUE - 1)
  local pause, placeholder_count, orphan_count, follow_up_count, has_sequences = unpack(redis.call(
    'HMGET', meta, Meta.PAUSE, Meta.PLACEHOLDER_COUNT, Meta.ORPHAN_COUNT, Meta.FOLLOW_UP_COUNT, Meta.HAS_SEQUENCES
  ))
  local parked_count = redis.call('ZCARD', parked)
  local oldest = oldest_in_ready(ready, oldest_in_fifo(fifo))
  if parked_count > 0 then oldest = oldest_in_parked(parked, oldest) end
  -- A delayed job that is due counts as runnable for `oldest`, even though no claim has moved it yet.
  local due_counts = {}
  for _, set in ipairs({ scheduled, retrying }) do
    local first_due_at = SortedSet.lowest_score(set)
    if first_due_at and first_due_at <= clock.now then
      due_counts[set] = count_due.count(set, clock.now)
      oldest = earlier(oldest, Format.time(first_due_at))
    end
  end

  local fifo_count = redis.call('LLEN', fifo) - (tonumber(placeholder_count) or 0)
  local queued_count = fifo_count + redis.call('ZCARD', ready) + parked_count
  -- Children wait for their parents. A follow-up is a debounced job that waits for another job with its key.
  local blocked_count = redis.call('HLEN', blocked_children) + (tonumber(follow_up_count) or 0)
  -- Jobs that wait for an earlier job of their sequence have no counter. Blocked jobs of every kind are scheduled
  -- at `Time.NEVER`, so count those instead.
  if has_sequences then blocked_count = redis.call('ZCARD', scheduled) - count_due.count(scheduled, Time.NEVER - 1) end
  local dead_count = redis.call('ZCARD', dlq)
  return {
    queue_pause.is_active(pause) and 1 or 0,
    tonumber(orphan_count) or 0,
    queued_count,
    redis.call('ZCARD', scheduled),
    redis.call('ZCARD', retrying),
    redis.call('ZCARD', leases),
    redis.call('ZCARD', completed),
    redis.call('ZCARD', cancelled),
    dead_count,
    oldest or '',
    clock.now_text,
    blocked_count,
    due_counts[scheduled] or 0,
    due_counts[retrying] or 0,
    dead_count > 0 and require('steps/count_replayed').count(meta, step_index, closed_step_index) or 0,
  }
end

local reply = {}
for first_key = 1, #KEYS, KEYS_PER_QUEUE do
  for _, value in ipairs(read_stats(first_key)) do
    reply[#reply + 1] = value
  end
  if lookups >= LOOKUPS_MAX then break end
end
return reply
