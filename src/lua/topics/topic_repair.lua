-- Makes the head (first job) of each partition claimable again after keys were changed by hand. It also forgets the
-- previous partition count once its jobs are gone.
--
--! keys: meta definitions runs scheduled retrying partition_queues heads placements
--! args:
--!   max_removed  the most entries of deleted jobs to remove
--! returns: the number of partitions that had no head
--! flags: allow-oom
--@include topics/partition_queue topics/partitions

local old_generation = parse_generation(redis.call('HGET', Key.meta, Meta.OLD_GENERATION))
if old_generation and not first_in_partition(old_generation) then redis.call('HDEL', Key.meta, Meta.OLD_GENERATION) end

local initial_head_count, removed_count = redis.call('ZCARD', Key.heads), 0
-- A generation is the set of partitions for one partition count. At most two exist, so check both.
for _, generation in ipairs({ Generation.FIRST, Generation.SECOND }) do
  local member = first_in_partition(generation)
  while member and removed_count < tonumber(max_removed) do
    local partition, id = PartitionMember.partition(member), PartitionMember.id(member)
    local continue_after = partition .. SortsAfter.ALL
    if redis.call('HEXISTS', Key.definitions, id) == 1 and redis.call('HEXISTS', Key.placements, id) == 1 then
      partitions_needing_head[partition] = true
    else
      -- The job was deleted by hand.
      redis.call('ZREM', Key.partition_queues, member)
      removed_count, continue_after = removed_count + 1, member
    end
    member = redis.call(
      'ZRANGEBYLEX', Key.partition_queues, '(' .. continue_after, '(' .. generation .. SortsAfter.ALL, 'LIMIT', 0, 1
    )[1]
  end
end
-- Adds the first job of each partition in `partitions_needing_head` to `Key.heads`, if it is runnable.
fill_heads()
return redis.call('ZCARD', Key.heads) - initial_head_count
