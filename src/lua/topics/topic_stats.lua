-- Counts the jobs of a topic from the sizes of its sets. Only the first job of each partition, its head, can be the
-- oldest runnable job.
--
--! keys: meta scheduled retrying waiting_index leases completed cancelled dlq heads blocked_children partition_queues
--!   placements
--! returns: one flat list, as queue_stats returns for one queue
--!   paused         1 or 0
--!   orphans        the queue entries that were dropped because their job did not exist
--!   queued         the waiting jobs that are neither scheduled nor retrying
--!   counts         six values: scheduled, retrying, running, completed, cancelled and dead
--!   oldest         the run time of the oldest runnable job, or empty
--!   now            the server's time
--!   blocked        the scheduled jobs that wait for parents
--!   due_scheduled  the scheduled jobs that are due
--!   due_retries    the retries that are due
--! flags: no-writes
--@include lib/now lib/count_due limits/pause_end topics/partitions

-- Returns the due time of the first due job in `set` that is the head of its partition, or nil. To keep the script
-- short, it checks only the first 1,000 due jobs.
local function first_due_head_time(set)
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

local pause, orphan_count = unpack(redis.call('HMGET', Key.meta, Meta.PAUSE, Meta.ORPHAN_COUNT))
-- `Key.waiting_index` has every waiting job of a topic, including the delayed ones.
local queued_count = redis.call('ZCARD', Key.waiting_index)
  - redis.call('ZCARD', Key.scheduled)
  - redis.call('ZCARD', Key.retrying)
local reply = { is_pause_active(pause) and 1 or 0, tonumber(orphan_count or 0) or 0, queued_count }
for _, set in ipairs({ Key.scheduled, Key.retrying, Key.leases, Key.completed, Key.cancelled, Key.dlq }) do
  reply[#reply + 1] = redis.call('ZCARD', set)
end
-- A delayed head enters `Key.heads` only when it is promoted, so also look for heads that are due but not promoted yet.
local oldest = redis.call('ZRANGE', Key.heads, 0, 0, 'WITHSCORES')[2]
for _, set in ipairs({ Key.scheduled, Key.retrying }) do
  local due_at = first_due_head_time(set)
  if due_at and (not oldest or tonumber(due_at) < tonumber(oldest)) then oldest = due_at end
end
reply[#reply + 1] = oldest or ''
reply[#reply + 1] = now_text
reply[#reply + 1] = redis.call('HLEN', Key.blocked_children) -- blocked
reply[#reply + 1] = count_due(Key.scheduled, now) -- due_scheduled
reply[#reply + 1] = count_due(Key.retrying, now) -- due_retries
return reply
