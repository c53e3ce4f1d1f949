--! keys: meta scheduled retrying aside leases completed cancelled dlq heads waits line places
--! args:
--! flags: no-writes
--! returns: as queue_stats
-- Counts the jobs of a topic from the sizes of its sets. Only heads are considered for the oldest runnable job.
--@include lib/now
--@include lib/count_due
--@include limits/pause_end
--@include topics/first_in_partition

-- The time of the first due job in `set` that is the head of its partition. Checks the first 1,000 due jobs.
local function first_due_head(set)
  local due_members = redis.call('ZRANGEBYSCORE', set, '-inf', now_text, 'WITHSCORES', 'LIMIT', 0, 1000)
  local head_by_partition = {}
  for index = 1, #due_members, 2 do
    -- A member is `<sequence 14>0:<id>`. See topics/partition_queue.lua for the layouts of `places` and `line`.
    local id = string.sub(due_members[index], 17)
    local partition = string.sub(redis.call('HGET', places, id) or '', 1, 3)
    head_by_partition[partition] = head_by_partition[partition] or string.sub(first_in_partition(partition) or '', 32)
    if head_by_partition[partition] == id then return due_members[index + 1] end
  end
end

local pause, orphans = unpack(redis.call('HMGET', meta, 'paused', 'orphans'))
local queued_count = redis.call('ZCARD', aside) - redis.call('ZCARD', scheduled) - redis.call('ZCARD', retrying)
local counts = { is_pause_active(pause) and 1 or 0, tonumber(orphans or 0) or 0, queued_count }
for _, set in ipairs({ scheduled, retrying, leases, completed, cancelled, dlq }) do
  counts[#counts + 1] = redis.call('ZCARD', set)
end
local oldest = redis.call('ZRANGE', heads, 0, 0, 'WITHSCORES')[2]
for _, set in ipairs({ scheduled, retrying }) do
  local due_at = first_due_head(set)
  if due_at and (not oldest or tonumber(due_at) < tonumber(oldest)) then oldest = due_at end
end
counts[#counts + 1] = oldest or ''
counts[#counts + 1] = now_text
counts[#counts + 1] = redis.call('HLEN', waits)
counts[#counts + 1] = count_due(scheduled, now)
counts[#counts + 1] = count_due(retrying, now)
return counts
