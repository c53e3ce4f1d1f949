--! keys: meta scheduled retrying aside leases completed cancelled dlq heads waits line places
--! args:
--! flags: no-writes
--! returns: as queue_stats
-- Counts the jobs of a topic from the sizes of its sets. Only heads are considered for the oldest runnable job.
--@include lib/now
--@include lib/count_due
--@include limits/pause_end
--@include topics/first_in_partition
local time = string.format('%.0f', now)

-- The time of the first due job in `set` that is the head of its partition. Checks the first 1,000 due jobs.
local function first_due_head(set)
  local due, head_of = redis.call('ZRANGEBYSCORE', set, '-inf', time, 'WITHSCORES', 'LIMIT', 0, 1000), {}
  for index = 1, #due, 2 do
    local id = string.sub(due[index], 17)
    local partition = string.sub(redis.call('HGET', places, id) or '', 1, 3)
    head_of[partition] = head_of[partition] or string.sub(first_in_partition(partition) or '', 32)
    if head_of[partition] == id then return due[index + 1] end
  end
end

local state = redis.call('HMGET', meta, 'paused', 'orphans')
local waiting = redis.call('ZCARD', aside) - redis.call('ZCARD', scheduled) - redis.call('ZCARD', retrying)
local counts = { is_pause_active(state[1]) and 1 or 0, tonumber(state[2] or 0) or 0, waiting }
for _, set in ipairs({ scheduled, retrying, leases, completed, cancelled, dlq }) do
  counts[#counts + 1] = redis.call('ZCARD', set)
end
local oldest = redis.call('ZRANGE', heads, 0, 0, 'WITHSCORES')[2]
for _, set in ipairs({ scheduled, retrying }) do
  local due_at = first_due_head(set)
  if due_at and (not oldest or tonumber(due_at) < tonumber(oldest)) then oldest = due_at end
end
counts[#counts + 1] = oldest or ''
counts[#counts + 1] = time
counts[#counts + 1] = redis.call('HLEN', waits)
counts[#counts + 1] = count_due(scheduled, now)
counts[#counts + 1] = count_due(retrying, now)
return counts
