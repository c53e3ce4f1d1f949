-- Enqueues jobs into a topic, a queue whose partitions each run their jobs one at a time, ordered by position.
-- A new job's position is its sequence number, which puts it last. A replay (a new copy of a finished job) takes the
-- position of the original instead. `Key.partition_queues` sorts the jobs by partition and position, and
-- `Key.placements` maps each id to those values. A generation is the set of partitions for one partition count.
-- The first three arguments of all jobs come first. The `key_hash` and `source_position` of all jobs follow.
--
--! keys: meta definitions runs scheduled retrying waiting_index deadlines idempotency_owners idempotency_keys
--!   concurrency_keys partition_queues heads placements feed job_expiry
--! deduplication_keys: dedupe throttles
--! ordered_keys: receipts receipt_times completed cancelled dlq
--! args per job:
--!   id
--!   spec             its timing and keys (see enqueue_batch.lua)
--!   definition       its `Definition`, without the header
--!   key_hash         the hash of its ordering key, which selects the partition
--!   source_position  the position of the job that it replays, or empty
--! returns: the same as job_enqueue, but in place of the flags, `,<hex number>` for each partition with a new first job

local bulk = require('lib/bulk')
local clock = require('lib/clock')
local permissions = require('lib/permissions')
local admit_jobs = require('jobs/enqueue/admit_jobs')
local enqueue_batch = require('jobs/enqueue/enqueue_batch')
local partition_queue = require('topics/partition_queue')
local partitions = require('topics/partitions')
local unique_rules = Variant.DEDUPLICATION and require('deduplication/unique_rules')
local child_side = Variant.DEPENDENCIES and require('dependencies/child_side')
local new_dependencies = Variant.DEPENDENCIES and require('dependencies/new_dependencies')

-- Returns whether a partition has a job with a greater position.
local function has_job_after(partition, position)
  local later_positions = '(' .. partition .. position .. SortsAfter.ALL
  local partition_end = '(' .. partition .. SortsAfter.ALL
  if redis.call('ZRANGEBYLEX', Key.partition_queues, later_positions, partition_end, 'LIMIT', 0, 1)[1] then
    return true
  end
  -- A started job that `move_to_front` has moved ahead of an earlier replay counts with its original position.
  local first_member = partitions.first_in_partition(partition)
  local placement = first_member and redis.call('HGET', Key.placements, PartitionMember.id(first_member))
  return placement and Placement.is_moved_to_front(placement) and Placement.original_position(placement) > position
end

local function partition_of(key_hash, generation)
  return generation.letter .. Format.partition_number(key_hash % generation.partition_count)
end

-- After a change of the partition count, the current partitions wait until the old ones have drained. A replay must run
-- before the later jobs of its key, so it joins the old partitions while they may have such a job.
local function partition_of_replay(key_hash, position, generation)
  local partition = partition_of(key_hash, generation)
  local old = partitions.parse_generation(redis.call('HGET', Key.meta, Meta.OLD_GENERATION))
  local function has_later_job(old_partition)
    return has_job_after(old_partition, position)
  end
  local must_join_old = old and partitions.any_overlapping_partition(partition, generation, old, has_later_job)
  return must_join_old and partition_of(key_hash, old) or partition
end

-- Gives a job a position that sorts before all others. Its placement keeps the original position at the end.
local function move_to_front(id, member, placement)
  local front = Placement.partition(placement) .. Placement.FRONT_POSITION
  local run_at, original_position = Placement.run_at(placement), Placement.position_and_sequence(placement)
  redis.call('ZREM', Key.partition_queues, member)
  redis.call('ZADD', Key.partition_queues, Score.LEXICAL, front .. id)
  redis.call('HSET', Key.placements, id, front .. run_at .. original_position)
end

-- A replay may sort before the first job of its partition, the head. That job then stops being claimable until
-- `fill_heads` chooses the head again. If it has already started, it must stay first.
local function make_room_for_replay(partition, replay_member)
  local first_member = partitions.first_in_partition(partition)
  if not first_member or first_member < replay_member then return end
  local id = PartitionMember.id(first_member)
  local run_record, placement = redis.call('HGET', Key.runs, id), redis.call('HGET', Key.placements, id)
  if not placement then return end
  redis.call('ZREM', Key.heads, partition_queue.head_member(placement, id))
  local has_started = run_record and not RunRecord.has_no_token(run_record)
  if has_started then move_to_front(id, first_member, placement) end
end

-- Returns the `key_hash` and `source_position` of the job at `index`.
local function ordering_arguments(job_count, index)
  local pair_end = job_count * ArgCount.NEW_JOB + index * ArgCount.TOPIC_ORDERING
  return ARGV[pair_end - 1], ARGV[pair_end]
end

-- Collects the writes that put the job at `index` into its partition.
local function add_to_partition(batch, topic, index, sequence)
  local id = batch.ids[index]
  local key_hash, source_position = ordering_arguments(#batch.ids, index)
  local partition, position = partition_of(key_hash, topic.generation), sequence
  local is_replay = source_position ~= ''
  if is_replay then
    position = Format.sequence(source_position)
    partition = partition_of_replay(key_hash, position, topic.generation)
    make_room_for_replay(partition, partition .. position .. sequence)
  end
  -- Only a replay, or a job in an empty partition, can become the head.
  if is_replay or not partitions.first_in_partition(partition) then partition_queue.mark_changed(partition) end
  bulk.add_pair(topic.new_members, Score.LEXICAL, partition .. position .. sequence .. id)
  bulk.add_pair(topic.new_placements, id, partition .. position .. sequence .. Format.time(batch.specs[index].run_at))
end

-- Collects the writes that create the job at `index`, and returns its `EnqueueCode`. `replaced` is the result of
-- `unique_rules.take`.
local function add_job(batch, topic, index, sequence, replaced)
  local id, spec, definition = batch.ids[index], batch.specs[index], EnqueueArgs.definition(ARGV, index)
  if Variant.DEDUPLICATION and replaced then definition = unique_rules.with_replaced(definition, replaced) end
  local run_at_text = spec.run_at == clock.now and '' or Format.integer(spec.run_at) -- empty means the creation time
  -- The 0 is the priority, which is the same for all jobs of a topic.
  local header = clock.now_text .. ' ' .. sequence .. ' 0 ' .. spec.deadline .. ' ' .. run_at_text
  bulk.add_pair(batch.writes.definitions, id, header .. '\n' .. definition)
  bulk.add_pair(batch.writes.waiting_index, sequence, id)
  enqueue_batch.add_options(batch, id, spec)
  add_to_partition(batch, topic, index, sequence)
  if spec.run_at <= clock.now then return EnqueueCode.QUEUED end
  bulk.add_pair(batch.writes.scheduled, run_at_text, Delayed.topic_member(sequence, id))
  return EnqueueCode.SCHEDULED
end

local args = Variant.DEPENDENCIES and new_dependencies.job_arguments or ARGV
local count = enqueue_batch.count_jobs(args, ArgCount.NEW_JOB + ArgCount.TOPIC_ORDERING)
local generation = partitions.parse_generation(redis.call('HGET', Key.meta, Meta.GENERATION))
if not generation then return { string.rep(EnqueueCode.NOT_A_TOPIC, count), {}, '' } end
local topic = { generation = generation, new_members = {}, new_placements = {} }
local batch = enqueue_batch.read(args, count)
for _, set in ipairs({ Key.scheduled, Key.retrying, Key.waiting_index, Key.deadlines }) do
  AssertType.sorted_set(set)
end
for _, hash in ipairs({ Key.runs, Key.idempotency_owners, Key.idempotency_keys, Key.concurrency_keys }) do
  AssertType.hash(hash)
end
partition_queue.check_keys()
if Variant.DEPENDENCIES then child_side.check_keys() end
permissions.check(Key.meta, permissions.MOVE_COMMANDS)
if Variant.DEDUPLICATION then unique_rules.read(count) end -- reads which jobs hold the batch's deduplication keys

-- `admit` rejects duplicates and applies the enqueue rate limit.
local admission = admit_jobs.begin_admission(batch)
for index = 1, count do
  local field = Variant.DEDUPLICATION and unique_rules.job_fields[index]
  local is_new = admit_jobs.admit(admission, batch, index, Variant.DEDUPLICATION and unique_rules.duplicate_of(index))
  if is_new then
    local replaced = Variant.DEDUPLICATION
      and field
      and unique_rules.take(batch.ids[index], field, unique_rules.rules[index])
    batch.codes[index] = add_job(batch, topic, index, Format.sequence(admission.last_sequence + index), replaced)
  end
end

enqueue_batch.write(batch)
bulk.write('HSET', Key.placements, topic.new_placements)
bulk.write('ZADD', Key.partition_queues, topic.new_members)
-- This comes first, because `fill_heads` forgets the changes when it makes those partitions' first jobs claimable.
local changed_partitions = partition_queue.list_changes()
partition_queue.fill_heads()
local retry_after_ms = admit_jobs.end_admission(admission, batch)
local reply = { table.concat(batch.codes), batch.owner_ids, changed_partitions, retry_after_ms }
if Variant.DEPENDENCIES then new_dependencies.store(reply) end
enqueue_batch.add_holders(batch, reply)
return reply
