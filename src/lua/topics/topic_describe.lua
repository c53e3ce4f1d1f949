--! keys: meta line
--! args: with_partitions
--! flags: no-writes
--! returns: empty if the queue is not a topic; else the partition count, the previous count while its jobs remain, now,
--!   and per non-empty partition: o if it is old or empty, its number, its length, the id of its head
-- Describes the partition queues of a topic.
--@include lib/now
--@include topics/first_in_partition
--@include topics/partition_generations
local generations = redis.call('HMGET', meta, 'partitions', 'before')
local current_generation, count = parse_generation(generations[1])
local old_generation, old_count = parse_generation(generations[2])
if not current_generation then return {} end
if old_generation and not first_in_partition(old_generation) then old_generation = nil end
local reply = { count, old_generation and old_count or '', now_text }
for _, generation in ipairs({ old_generation or current_generation, old_generation and current_generation }) do
  local member = with_partitions == '1' and first_in_partition(generation)
  while member do
    -- A member is `<partition 3><position 14><sequence 14><id>`, and a partition is a letter and two hex digits.
    local partition = string.sub(member, 1, 3)
    reply[#reply + 1] = generation == old_generation and 'o' or ''
    reply[#reply + 1] = tonumber(string.sub(partition, 2), 16)
    reply[#reply + 1] = redis.call('ZLEXCOUNT', line, '[' .. partition, '(' .. partition .. '~')
    reply[#reply + 1] = string.sub(member, 32)
    member = redis.call('ZRANGEBYLEX', line, '(' .. partition .. '~', '(' .. generation .. '~', 'LIMIT', 0, 1)[1]
  end
end
return reply
