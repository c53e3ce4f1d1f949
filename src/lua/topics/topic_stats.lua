-- Counts the jobs of a topic from the sizes of its sets. Only the first job of each partition, its head, can be the
-- oldest runnable job.
--
--! keys: meta scheduled retrying waiting_index leases completed cancelled dlq heads blocked_children partition_queues
--!   placements
--! returns: the same values as queue_stats returns for one queue
--! flags: no-writes
--@include lib/now lib/count_due limits/pause_end topics/partitions

-- The time of the first due job in `set` that is the head of its partition. Checks the first 1,000 due jobs.
local function first_due_head(set)
  local due_members = redis.call('ZRANGEBYSCORE', set, '-inf', now_text, 'WITHSCORES', 'LIMIT', 0, 1000)
  local head_by_partition = {}
  for index = 1, #due_members, 2 do
    local id = Delayed.id_in_topic(due_members[index])
    local partition = Placement.partition(redis.call('HGET', Key.placements, id) or '')
    head_by_partition[partition] = head_by_partition[partition]
      or PartitionMember.id(first_in_partition(partition) or '')
    if head_by_partition[partition] == id then return due_members[index + 1] end
  end
end

local pause, orphans = unpack(redis.call('HMGET', Key.meta, Meta.PAUSE, Meta.ORPHAN_COUNT))
local queued_count = redis.call('ZCARD', Key.waiting_index)
  - redis.call('ZCARD', Key.scheduled)
  - redis.call('ZCARD', Key.retrying)
local counts = { is_pause_active(pause) and 1 or 0, tonumber(orphans or 0) or 0, queued_count }
for _, set in ipairs({ Key.scheduled, Key.retrying, Key.leases, Key.completed, Key.cancelled, Key.dlq }) do
  counts[#counts + 1] = redis.call('ZCARD', set)
end
local oldest = redis.call('ZRANGE', Key.heads, 0, 0, 'WITHSCORES')[2]
for _, set in ipairs({ Key.scheduled, Key.retrying }) do
  local due_at = first_due_head(set)
  if due_at and (not oldest or tonumber(due_at) < tonumber(oldest)) then oldest = due_at end
end
counts[#counts + 1] = oldest or ''
counts[#counts + 1] = now_text
counts[#counts + 1] = redis.call('HLEN', Key.blocked_children)
counts[#counts + 1] = count_due(Key.scheduled, now)
counts[#counts + 1] = count_due(Key.retrying, now)
return counts
