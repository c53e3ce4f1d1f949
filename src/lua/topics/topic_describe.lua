-- Describes the partitions of a topic.
-- Each change of the partition count starts a new generation of partitions, while the old generation drains.
--
--! keys: meta partition_queues
--! args:
--!   with_partitions  a `Flag`: whether to list the partitions that have jobs
--! returns: an empty list if the queue is not a topic, or else
--!   count       the number of partitions
--!   old_count   the previous number while jobs from before the change remain, or empty
--!   now         the server's time
--!   partitions  four values each: its `PartitionAge`, number, length and first job's id
--! flags: no-writes
--@include lib/now topics/partitions

local generations = redis.call('HMGET', Key.meta, Meta.GENERATION, Meta.OLD_GENERATION)
local current_generation, count = parse_generation(generations[1])
local old_generation, old_count = parse_generation(generations[2])
if not current_generation then return {} end
if old_generation and not first_in_partition(old_generation) then old_generation = nil end

local reply = { count, old_generation and old_count or '', now_text }
-- The old generation comes first, if it has jobs.
for _, generation in ipairs({ old_generation or current_generation, old_generation and current_generation }) do
  -- If partitions were requested, visit the first job of each.
  local member = with_partitions == Flag.ON and first_in_partition(generation)
  while member do
    local partition = PartitionMember.partition(member)
    reply[#reply + 1] = generation == old_generation and PartitionAge.OLD or PartitionAge.CURRENT
    reply[#reply + 1] = tonumber(Partition.hex_number(partition), 16)
    reply[#reply + 1] =
      redis.call('ZLEXCOUNT', Key.partition_queues, '[' .. partition, '(' .. partition .. SortsAfter.ALL)
    reply[#reply + 1] = PartitionMember.id(member)
    member = redis.call(
      'ZRANGEBYLEX', Key.partition_queues, '(' .. partition .. SortsAfter.ALL, '(' .. generation .. SortsAfter.ALL,
      'LIMIT', 0, 1
    )[1]
  end
end
return reply
