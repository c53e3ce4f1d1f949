-- Enqueues jobs into a topic. A new job goes to the end of its partition, and a replay takes the position of the job
-- that it replays. The first three arguments of all jobs come first, followed by the last two of all jobs.
-- A partition's head is its first job. Each change of the partition count starts a new generation of partitions.
--
--! keys: meta definitions runs scheduled retrying waiting_index deadlines idempotency_owners idempotency_keys
--!   concurrency_keys partition_queues heads placements feed
--! deduplication_keys: dedupe throttles
--! args per job:
--!   id
--!   spec             its timing and keys (see enqueue_spec.lua)
--!   definition       its `Definition`, without the header
--!   key_hash         the hash of its ordering key, which selects the partition
--!   source_position  the position of the job that it replays, or empty
--! returns: the same as job_enqueue
--@include lib/now lib/permissions jobs/enqueue/enqueue_spec topics/partition_queue topics/partitions
--@if deduplication
--@include deduplication/unique_rules
--@end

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

local count, ids, is_in_batch = #ARGV / 5, {}, {} -- 5 arguments per job
for index = 1, count do
  ids[index] = EnqueueArgs.id(ARGV, index)
end
local generation, partition_count = parse_generation(redis.call('HGET', Key.meta, Meta.GENERATION))
if not generation then return { string.rep(EnqueueCode.NOT_A_TOPIC, count), {}, '' } end
local existing_definitions = batch_read('HMGET', Key.definitions, ids)
local specs, idempotency_owners = {}, {}
for index = 1, count do
--@if deduplication
  specs[index] = parse_spec(dedupe_keys.split_rule(EnqueueArgs.spec(ARGV, index), index))
--@else
  specs[index] = parse_spec(EnqueueArgs.spec(ARGV, index))
--@end
  local idempotency_key = specs[index].idempotency_key
  if idempotency_key ~= '' and idempotency_owners[idempotency_key] == nil then
    idempotency_owners[idempotency_key] = idempotency_owner(idempotency_key)
  end
end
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

-- This include makes the first write, which reserves a sequence number per job. It defines:
-- - sequence: the last number before this batch.
-- - rate_limiter: the enqueue rate limiter or nil, for `is_admitted` and `close_rate_limiter`.
-- - record_enqueued: a function that writes the jobs' feed events, or nil.
--@include jobs/enqueue/admit_jobs
local codes, owner_ids = {}, {}
-- The pending writes, by key.
local hash_fields = {
  [Key.definitions] = {},
  [Key.placements] = {},
  [Key.idempotency_owners] = {},
  [Key.idempotency_keys] = {},
  [Key.concurrency_keys] = {},
}
local set_members =
  { [Key.partition_queues] = {}, [Key.scheduled] = {}, [Key.waiting_index] = {}, [Key.deadlines] = {} }
for index, id in ipairs(ids) do
  local spec, sequence_text = specs[index], Format.sequence(sequence + index)
  if existing_definitions[index] or is_in_batch[id] then
    codes[index] = EnqueueCode.ID_EXISTS
  elseif idempotency_owners[spec.idempotency_key] then
    codes[index] = EnqueueCode.DEDUPLICATED
    owner_ids[#owner_ids + 1] = idempotency_owners[spec.idempotency_key]
--@if deduplication
  elseif dedupe_keys.newest[dedupe_keys.fields[index]] then
    codes[index], owner_ids[#owner_ids + 1] = EnqueueCode.DEDUPLICATED, dedupe_keys.newest[dedupe_keys.fields[index]]
--@end
  elseif not is_admitted(rate_limiter) then
    codes[index] = EnqueueCode.RATE_LIMITED
  else
    local run_at = now
    if spec.run_at ~= '' then
      run_at = tonumber(spec.run_at)
    elseif spec.delay ~= '' then
      run_at = now + spec.delay
    end
    local run_at_text = Format.integer(run_at)
    local key_hash = ARGV[count * ArgCount.NEW_JOB + index * 2 - 1]
    local source_position = ARGV[count * ArgCount.NEW_JOB + index * 2]
    codes[index], is_in_batch[id] = run_at > now and EnqueueCode.SCHEDULED or EnqueueCode.QUEUED, true
    local stored_run_at = run_at == now and '' or run_at_text
    -- The 0 is the priority, which is the same for all jobs of a topic.
    local header = now_text .. ' ' .. sequence_text .. ' 0 ' .. spec.deadline .. ' ' .. stored_run_at
    add_pair(hash_fields[Key.definitions], id, header .. '\n' .. EnqueueArgs.definition(ARGV, index))

    local partition, position = generation .. Format.partition_number(key_hash % partition_count), sequence_text
    if source_position ~= '' then
      position = Format.sequence(source_position)
      partition = old_partition_for(key_hash, position, partition_count) or partition
      keep_started_first(partition, partition .. position .. sequence_text)
    end
    -- Earlier jobs of this call are not in `Key.partition_queues` yet.
    if source_position ~= '' or not first_in_partition(partition) then partitions_needing_head[partition] = true end
    add_pair(set_members[Key.partition_queues], 0, partition .. position .. sequence_text .. id)
    add_pair(hash_fields[Key.placements], id, partition .. position .. sequence_text .. Format.time(run_at))
    add_pair(set_members[Key.waiting_index], sequence_text, id)
    if run_at > now then add_pair(set_members[Key.scheduled], run_at_text, Delayed.topic_member(sequence_text, id)) end
    if spec.deadline ~= '' then add_pair(set_members[Key.deadlines], spec.deadline, id) end
    if spec.idempotency_key ~= '' then
      idempotency_owners[spec.idempotency_key] = id
      add_pair(hash_fields[Key.idempotency_owners], spec.idempotency_key, id)
      add_pair(hash_fields[Key.idempotency_keys], id, spec.idempotency_key)
    end
    if spec.concurrency_key ~= '' then add_pair(hash_fields[Key.concurrency_keys], id, spec.concurrency_key) end
--@if deduplication
    if dedupe_keys.fields[index] then dedupe_keys.take(id, dedupe_keys.fields[index], dedupe_keys.rules[index]) end
--@end
  end
end

for key, fields in pairs(hash_fields) do
  batch_write('HSET', key, fields)
end
for key, members in pairs(set_members) do
  batch_write('ZADD', key, members)
end
--@if deduplication
dedupe_keys.save()
--@end
local should_wake_worker = next(partitions_needing_head) ~= nil
fill_heads()
if record_enqueued then record_enqueued(codes) end
local retry_after_ms = nil
if rate_limiter then retry_after_ms = close_rate_limiter(rate_limiter) end
return { table.concat(codes), owner_ids, should_wake_worker and EnqueueFlag.WAKE_WORKER or '', retry_after_ms }
