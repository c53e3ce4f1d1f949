-- Enqueues jobs into a topic. A new job goes to the end of its partition, and a replay takes the position of the job
-- that it replays. The first three arguments of all jobs come first, followed by the last two of all jobs.
-- A partition's head is its first job. Each change of the partition count starts a new generation of partitions.
--
--! keys: meta definitions runs scheduled retrying waiting_index deadlines idempotency_owners idempotency_keys
--!   concurrency_keys partition_queues heads placements feed
--! deduplication_keys: dedupe throttles
--! args per job:
--!   id
--!   spec             its timing and keys (see enqueue_batch.lua)
--!   definition       its `Definition`, without the header
--!   key_hash         the hash of its ordering key, which selects the partition
--!   source_position  the position of the job that it replays, or empty
--! returns: the same as job_enqueue
--@include lib/now lib/permissions topics/partition_queue topics/partitions
--@include jobs/enqueue/enqueue_batch jobs/enqueue/admit_jobs

-- Returns whether a partition has a job with a greater position.
local function has_job_after(partition, position)
  local later_positions = '(' .. partition .. position .. SortsAfter.ALL
  local partition_end = '(' .. partition .. SortsAfter.ALL
  if redis.call('ZRANGEBYLEX', Key.partition_queues, later_positions, partition_end, 'LIMIT', 0, 1)[1] then
    return true
  end
  -- A job that was moved to the front counts with its original position.
  local first_member = first_in_partition(partition)
  local placement = first_member and redis.call('HGET', Key.placements, PartitionMember.id(first_member))
  return placement and Placement.is_moved_to_front(placement) and Placement.original_position(placement) > position
end

-- Returns the old partition of a key if its current partition waits for a job with a greater position. That job may
-- wait for the replay, so the replay must join the old partitions.
local function old_partition_for(key_hash, position, partition_count)
  local old_generation, old_count = parse_generation(redis.call('HGET', Key.meta, Meta.OLD_GENERATION))
  if not old_generation then return nil end
  -- An old and a new partition can share keys only if their numbers are equal modulo `step`.
  local step = greatest_common_divisor(old_count, partition_count)
  for old_number = key_hash % step, old_count - 1, step do
    if has_job_after(old_generation .. Format.partition_number(old_number), position) then
      return old_generation .. Format.partition_number(key_hash % old_count)
    end
  end
  return nil
end

-- Keeps a job that has already started at the front of its partition when a replay is inserted before it. The caller
-- recomputes the head afterwards.
local function keep_started_first(partition, member)
  local first_member = first_in_partition(partition)
  if not first_member or first_member < member then return end
  local id = PartitionMember.id(first_member)
  local run_record, placement = redis.call('HGET', Key.runs, id), redis.call('HGET', Key.placements, id)
  if not placement then return end
  redis.call('ZREM', Key.heads, head_member(placement, id))
  if not run_record or RunRecord.has_no_token(run_record) then return end
  redis.call('ZREM', Key.partition_queues, first_member)
  redis.call('ZADD', Key.partition_queues, 0, partition .. Placement.FRONT_POSITION .. id)
  local run_at, original_position = Placement.run_at(placement), Placement.position_and_sequence(placement)
  redis.call('HSET', Key.placements, id, partition .. Placement.FRONT_POSITION .. run_at .. original_position)
end

-- Collects the writes that put the job at `index` into its partition.
local function add_to_partition(batch, topic, index, sequence)
  local id, last_arg = batch.ids[index], #batch.ids * ArgCount.NEW_JOB + index * 2
  local key_hash, source_position = ARGV[last_arg - 1], ARGV[last_arg]
  local partition, position = topic.generation .. Format.partition_number(key_hash % topic.partition_count), sequence
  local is_replay = source_position ~= ''
  if is_replay then
    position = Format.sequence(source_position)
    partition = old_partition_for(key_hash, position, topic.partition_count) or partition
    keep_started_first(partition, partition .. position .. sequence)
  end
  -- Earlier jobs of this call are not in `Key.partition_queues` yet.
  if is_replay or not first_in_partition(partition) then partitions_needing_head[partition] = true end
  add_pair(topic.new_members, 0, partition .. position .. sequence .. id)
  add_pair(topic.new_placements, id, partition .. position .. sequence .. Format.time(batch.specs[index].run_at))
end

-- Collects the writes that create the job at `index`, and returns its `EnqueueCode`.
local function add_job(batch, topic, index, sequence)
  local id, spec = batch.ids[index], batch.specs[index]
  local run_at_text = spec.run_at == now and '' or Format.integer(spec.run_at)
  -- The 0 is the priority, which is the same for all jobs of a topic.
  local header = now_text .. ' ' .. sequence .. ' 0 ' .. spec.deadline .. ' ' .. run_at_text
  add_pair(batch.writes.definitions, id, header .. '\n' .. EnqueueArgs.definition(ARGV, index))
  add_pair(batch.writes.waiting_index, sequence, id)
  add_options(batch, id, spec)
  add_to_partition(batch, topic, index, sequence)
  if spec.run_at <= now then return EnqueueCode.QUEUED end
  add_pair(batch.writes.scheduled, run_at_text, Delayed.topic_member(sequence, id))
  return EnqueueCode.SCHEDULED
end

local count = #ARGV / 5 -- 5 arguments per job
local generation, partition_count = parse_generation(redis.call('HGET', Key.meta, Meta.GENERATION))
if not generation then return { string.rep(EnqueueCode.NOT_A_TOPIC, count), {}, '' } end
local topic = { generation = generation, partition_count = partition_count, new_members = {}, new_placements = {} }
local batch = read_batch(ARGV, count)
for _, set in ipairs({ Key.scheduled, Key.retrying, Key.waiting_index, Key.deadlines }) do
  AssertType.sorted_set(set)
end
for _, hash in ipairs({ Key.runs, Key.idempotency_owners, Key.idempotency_keys, Key.concurrency_keys }) do
  AssertType.hash(hash)
end
check_permissions(Key.meta, MOVE_COMMANDS)
--@if deduplication
dedupe_keys.load(count)
--@end

local admission = begin_admission(batch)
for index = 1, count do
--@if deduplication
  local key = dedupe_keys.fields[index]
  local is_new = admit(admission, batch, index, dedupe_keys.newest[key])
  if is_new and key then dedupe_keys.take(batch.ids[index], key, dedupe_keys.rules[index]) end
--@else
  local is_new = admit(admission, batch, index)
--@end
  if is_new then batch.codes[index] = add_job(batch, topic, index, Format.sequence(admission.last_sequence + index)) end
end

write_batch(batch)
batch_write('HSET', Key.placements, topic.new_placements)
batch_write('ZADD', Key.partition_queues, topic.new_members)
local flags = next(partitions_needing_head) and EnqueueFlag.WAKE_WORKER or ''
fill_heads()
local retry_after_ms = end_admission(admission, batch)
return { table.concat(batch.codes), batch.owner_ids, flags, retry_after_ms }
