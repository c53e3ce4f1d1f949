-- Keeps the jobs of each partition of a topic in order.
-- - `Key.partition_queues` has every unfinished job, sorted by partition and position.
-- - `Key.placements` maps an id to its `Placement`, which locates the job there.
-- - `Key.heads` has the head (the first job) of each partition, unless that job is running or delayed. Claims take only
--   heads.
--@include lib/batch topics/partitions

AssertType.sorted_set(Key.partition_queues)
AssertType.sorted_set(Key.heads)
AssertType.hash(Key.placements)
-- The partitions that may need a new head, and the partitions that got one in this call.
local partitions_needing_head, partitions_with_new_head = {}, {}

-- Returns the job's sequence, even if it was moved to the front of its partition.
local function placement_sequence(placement)
  return Placement.is_moved_to_front(placement) and Placement.original_sequence(placement)
    or Placement.sequence(placement)
end

local function head_member(placement, id)
  return placement_sequence(placement) .. Placement.partition(placement) .. id
end

-- Removes jobs from their partition queues, at any position.
local function leave_partitions(ids)
  local members = {}
  for index, placement in ipairs(batch_read('HMGET', Key.placements, ids)) do
    if placement then
      members[#members + 1] = Placement.member_prefix(placement) .. ids[index]
      partitions_needing_head[Placement.partition(placement)] = true
    end
  end
  batch_write('ZREM', Key.partition_queues, members)
end

-- Whether any job is delayed. It is nil until `is_any_delayed` first reads it.
local has_delayed = nil
local function is_any_delayed()
  if has_delayed == nil then has_delayed = redis.call('EXISTS', Key.scheduled, Key.retrying) > 0 end
  return has_delayed
end

local function is_delayed(placement, id)
  local member = Delayed.topic_member(placement_sequence(placement), id)
  return redis.call('ZSCORE', Key.scheduled, member) or redis.call('ZSCORE', Key.retrying, member)
end

-- Adds the first job of each vacated partition to `Key.heads`, if that job is runnable.
local function fill_heads()
  local ids, new_heads = {}, {}
  for partition in pairs(partitions_needing_head) do
    local first_member = first_in_partition(partition)
    if first_member then ids[#ids + 1] = PartitionMember.id(first_member) end
  end
  partitions_needing_head = {}
  if #ids == 0 then return end
  local runs, may_be_delayed = batch_read('HMGET', Key.runs, ids), is_any_delayed()
  for index, placement in ipairs(batch_read('HMGET', Key.placements, ids)) do
    local is_running = runs[index] and RunRecord.is_running(runs[index])
    if placement and not is_running and not (may_be_delayed and is_delayed(placement, ids[index])) then
      add_pair(new_heads, Placement.run_at(placement), head_member(placement, ids[index]))
      partitions_with_new_head[Placement.partition(placement)] = true
    end
  end
  batch_write('ZADD', Key.heads, new_heads)
end
