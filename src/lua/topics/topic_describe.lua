--! keys: meta line
--! args: has_lines
--! flags: no-writes
--! returns: number of partitions or nothing, number before while jobs of it are left, time; then for each partition that holds jobs: o for an old one or nothing, its number, how many there are, the id of its head
-- Tells how the lines of a topic stand.
--@include lib/now
--@include topics/first_in_partition
--@include topics/partition_generations
local state = redis.call('HMGET', meta, 'partitions', 'before')
local letter, count = generation_of(state[1])
local old, before = generation_of(state[2])
if not letter then return {} end
if old and not first_of(old) then old = nil end
local found = { count, old and before or '', now_text }
for _, generation in ipairs({ old or letter, old and letter }) do
  local member = has_lines == '1' and first_of(generation)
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
