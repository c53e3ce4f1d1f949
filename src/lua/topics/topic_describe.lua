--! keys: meta line
--! args: has_lines
--! flags: no-writes
--! returns: empty if the queue is not a topic; else the partition count, the previous count while its jobs remain, now, and per non-empty partition: o if it is old or empty, its number, its length, the id of its head
-- Describes the partition queues of a topic.
--@include lib/now
--@include topics/first_in_partition
--@include topics/partition_generations
local state = redis.call('HMGET', meta, 'partitions', 'before')
local letter, count = parse_generation(state[1])
local old, before = parse_generation(state[2])
if not letter then return {} end
if old and not first_in_partition(old) then old = nil end
local found = { count, old and before or '', now_text }
for _, generation in ipairs({ old or letter, old and letter }) do
  local member = has_lines == '1' and first_in_partition(generation)
  while member do
    local partition = string.sub(member, 1, 3)
    found[#found + 1] = generation == old and 'o' or ''
    found[#found + 1] = tonumber(string.sub(partition, 2), 16)
    found[#found + 1] = redis.call('ZLEXCOUNT', line, '[' .. partition, '(' .. partition .. '~')
    found[#found + 1] = string.sub(member, 32)
    member = redis.call('ZRANGEBYLEX', line, '(' .. partition .. '~', '(' .. generation .. '~', 'LIMIT', 0, 1)[1]
  end
end
return found
