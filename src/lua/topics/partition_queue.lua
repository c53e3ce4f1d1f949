-- Keeps the jobs of each partition of a topic in order. Workers may claim only the first job of a partition, its head.
-- - `Key.partition_queues` has every unfinished job, sorted by partition and position.
-- - `Key.placements` maps a job's id to its placement: its partition, position, sequence number and run time.
-- - `Key.heads` has the heads that can be claimed, which excludes running and delayed jobs.
--
-- A script adds each partition that it changes to `partitions_needing_head`, and calls `fill_heads` at its end.
--@include lib/batch topics/partitions

-- Redis does not roll back a failed script, so check the types before any write.
AssertType.sorted_set(Key.partition_queues)
AssertType.sorted_set(Key.heads)
AssertType.hash(Key.placements)

local partitions_needing_head = {}
local partitions_with_new_head = {} -- tells a claim whether to wake the workers of other partitions

-- Returns the job's sequence number. If a replayed job is inserted before a job that has started, the started job is
-- moved to the front (see topic_enqueue.lua), and its placement keeps the number in another field.
local function placement_sequence(placement)
  return Placement.is_moved_to_front(placement) and Placement.original_sequence(placement)
    or Placement.sequence(placement)
end

-- Returns the job's member of `Key.heads`.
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

-- Caches whether the topic has any delayed job. Most have none, which saves the two commands of `is_delayed` per head.
local has_delayed = nil
local function is_any_delayed()
  if has_delayed == nil then has_delayed = redis.call('EXISTS', Key.scheduled, Key.retrying) > 0 end
  return has_delayed
end

local function is_delayed(placement, id)
  local member = Delayed.topic_member(placement_sequence(placement), id)
  return redis.call('ZSCORE', Key.scheduled, member) or redis.call('ZSCORE', Key.retrying, member)
end

-- Adds the first job of each changed partition to `Key.heads`, if that job is runnable.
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
    local id, run_record = ids[index], runs[index]
    local is_running = run_record and RunRecord.is_running(run_record)
    if placement and not is_running and not (may_be_delayed and is_delayed(placement, id)) then
      add_pair(new_heads, Placement.run_at(placement), head_member(placement, id))
      partitions_with_new_head[Placement.partition(placement)] = true
    end
  end
  batch_write('ZADD', Key.heads, new_heads)
end
