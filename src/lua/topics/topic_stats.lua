-- Counts the jobs of a topic by state, and finds the job that has been runnable for the longest time.
-- A topic runs the jobs of each partition in order, so only the first job of a partition, its head, can be runnable.
--
--! keys: meta scheduled retrying waiting_index leases completed cancelled dlq heads blocked_children partition_queues
--!   placements step_index closed_step_index
--! returns: the values that are named at the end of this file. queue_stats returns the same for a plain queue
--! flags: no-writes

local clock = require('lib/clock')
local count_due = require('lib/count_due')
local queue_pause = require('limits/queue_pause')
local partitions = require('topics/partitions')

-- Bounds the time for which this script blocks the server.
local DUE_JOBS_CHECKED_MAX = 1000

local head_by_partition = {} -- a cache for `is_head`

local function is_head(id)
  local partition = Placement.partition(redis.call('HGET', Key.placements, id) or '')
  if not head_by_partition[partition] then
    head_by_partition[partition] = PartitionMember.id(partitions.first_in_partition(partition) or '')
  end
  return head_by_partition[partition] == id
end

-- Returns when the first head in a set of delayed jobs became due, or infinity if no head is due.
local function first_due_head_time(set)
  for _, member in ipairs(redis.call('ZRANGEBYSCORE', set, '-inf', clock.now_text, 'LIMIT', 0, DUE_JOBS_CHECKED_MAX)) do
    if is_head(Delayed.id_in_topic(member)) then return tonumber(redis.call('ZSCORE', set, member)) end
  end
  return math.huge
end

-- Returns the run time of the oldest runnable job, or '' if there is none. `Key.heads` has the runnable heads by run
-- time. A delayed head that is due moves there only at the next claim, so the two sets of delayed jobs count too.
local function oldest_run_time()
  local _, first_run_time = unpack(redis.call('ZRANGE', Key.heads, 0, 0, 'WITHSCORES'))
  local first_due_time = math.min(first_due_head_time(Key.scheduled), first_due_head_time(Key.retrying))
  local oldest = math.min(tonumber(first_run_time) or math.huge, first_due_time)
  return oldest == math.huge and '' or Format.integer(oldest)
end

local pause, orphan_count = unpack(redis.call('HMGET', Key.meta, Meta.PAUSE, Meta.ORPHAN_COUNT))
local scheduled_count = redis.call('ZCARD', Key.scheduled)
local retrying_count = redis.call('ZCARD', Key.retrying)
-- `Key.waiting_index` has every unfinished job that is not running.
local queued_count = redis.call('ZCARD', Key.waiting_index) - scheduled_count - retrying_count
local dead_count = redis.call('ZCARD', Key.dlq)

return {
  queue_pause.is_active(pause) and 1 or 0,
  tonumber(orphan_count) or 0, -- queue entries that were dropped because their job did not exist
  queued_count,
  scheduled_count,
  retrying_count,
  redis.call('ZCARD', Key.leases), -- running jobs
  redis.call('ZCARD', Key.completed),
  redis.call('ZCARD', Key.cancelled),
  dead_count,
  oldest_run_time(),
  clock.now_text,
  redis.call('HLEN', Key.blocked_children), -- scheduled jobs that wait for other jobs
  count_due.count(Key.scheduled, clock.now),
  count_due.count(Key.retrying, clock.now),
  dead_count > 0 and require('steps/count_replayed').count(Key.meta, Key.step_index, Key.closed_step_index) or 0,
}
