--! keys: meta defs run scheduled retrying line heads places
--! args: max_removed
--! flags: allow-oom
--! returns: the number of partitions that had no head
-- Restores heads that were deleted by hand, and forgets the previous partition count once its jobs are gone.
--@include topics/partition_queue
--@include topics/partition_generations
local old_generation = parse_generation(redis.call('HGET', meta, 'before'))
if old_generation and not first_in_partition(old_generation) then redis.call('HDEL', meta, 'before') end
local initial_head_count, removed_count = redis.call('ZCARD', heads), 0
for _, generation in ipairs({ 'a', 'b' }) do
  local member = first_in_partition(generation)
  while member and removed_count < tonumber(max_removed) do
    -- A member is `<partition 3><position 14><sequence 14><id>`.
    local partition, id = string.sub(member, 1, 3), string.sub(member, 32)
    local continue_after = partition .. '~'
    if redis.call('HEXISTS', defs, id) == 1 and redis.call('HEXISTS', places, id) == 1 then
      partitions_needing_head[partition] = true
    else
      -- The job was deleted by hand.
      redis.call('ZREM', line, member)
      removed_count, continue_after = removed_count + 1, member
    end
    member = redis.call('ZRANGEBYLEX', line, '(' .. continue_after, '(' .. generation .. '~', 'LIMIT', 0, 1)[1]
  end
end
fill_heads()
return redis.call('ZCARD', heads) - initial_head_count
