--! keys: meta defs run scheduled retrying line heads places
--! args: most
--! flags: allow-oom
--! returns: the number of partitions that had no head
-- Restores heads that were deleted by hand, and forgets the previous partition count once its jobs are gone.
--@include topics/partition_queue
--@include topics/partition_generations
local old = parse_generation(redis.call('HGET', meta, 'before'))
if old and not first_in_partition(old) then redis.call('HDEL', meta, 'before') end
local before, removed = redis.call('ZCARD', heads), 0
for _, generation in ipairs({ 'a', 'b' }) do
  local member = first_in_partition(generation)
  while member and removed < tonumber(most) do
    local partition, id = string.sub(member, 1, 3), string.sub(member, 32)
    local after = partition .. '~'
    if redis.call('HEXISTS', defs, id) == 1 and redis.call('HEXISTS', places, id) == 1 then
      vacated[partition] = true
    else
      -- The job was deleted by hand.
      redis.call('ZREM', line, member)
      removed, after = removed + 1, member
    end
    member = redis.call('ZRANGEBYLEX', line, '(' .. after, '(' .. generation .. '~', 'LIMIT', 0, 1)[1]
  end
end
fill_heads()
return redis.call('ZCARD', heads) - before
