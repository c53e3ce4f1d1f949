--! keys: meta defs run scheduled retrying aside deadlines idempotency keyed concurrency line heads places feed
--! args: ...5
--! returns: as job_enqueue; only m's where the lane is no topic
-- Stores new jobs of a topic: id, spec and definition of each as in job_enqueue, then for each the hash of its key and the id that it replays, or nothing.
--@include lib/now
--@include lib/permissions
--@include jobs/enqueue/enqueue_spec
--@include topics/partition_queue
--@include topics/partition_generations
--@include limits/enqueue_rate_limiter

-- Where new jobs of a topic stand: behind all others of their partition, and a replay where its source stood, or before all that waits when that is
-- not kept any more.
local function partition_for(hash, generation, count)
  return generation .. string.format('%02x', hash % count)
end

-- The partition and place of the source, which stays in an old partition for as long as that holds anything.
local function source_place(source, partition)
  local text = redis.call('HGET', places, source)
  if not text then return partition, string.rep('0', 14) end
  local stood = string.sub(text, 1, 3)
  local is_old = string.sub(stood, 1, 1) ~= string.sub(partition, 1, 1) and first_of(stood)
  return is_old and stood or partition, #text > 44 and string.sub(text, 45, 58) or string.sub(text, 4, 17)
end

-- What was started stays the first of its line, whatever is put before it. The head is looked for again afterwards.
local function make_way(partition, member)
  local first = first_of(partition)
  if not first or first < member then return end
  local id = string.sub(first, 32)
  local text, place = redis.call('HGET', run, id), redis.call('HGET', places, id)
  if not place then return end
  redis.call('ZREM', heads, head_member(place, id))
  if not text or string.find(text, '^.|') then return end
  redis.call('ZREM', line, first)
  redis.call('ZADD', line, 0, partition .. AHEAD .. id)
  redis.call('HSET', places, id, partition .. AHEAD .. string.sub(place, 32, 44) .. string.sub(place, 4, 31))
end

local count, ids, seen = #ARGV / 5, {}, {}
for index = 1, count do ids[index] = ARGV[index * 3 - 2] end
local generation, partitions = generation_of(redis.call('HGET', meta, 'partitions'))
if not generation then return { string.rep('m', count), {}, '' } end
local existing, specs, owners = read('HMGET', defs, ids), {}, {}
for index = 1, count do
  specs[index] = spec_of(ARGV[index * 3 - 1])
  local name = specs[index].name
  if name ~= '' and owners[name] == nil then owners[name] = owner_of(name) end
end
for _, set in ipairs({ scheduled, retrying, aside, deadlines }) do redis.call('ZCARD', set) end
for _, hash in ipairs({ run, idempotency, keyed, concurrency }) do redis.call('HLEN', hash) end
permit(meta, MOVES)
--@include jobs/enqueue/allocate_sequences
local letters, deduplicated, has_head = {}, {}, false
local stored, standing, later, beside, limits, keys, names, shares, members = {}, {}, {}, {}, {}, {}, {}, {}, {}, {}
for index, id in ipairs(ids) do
  local spec, number = specs[index], string.format('%014.0f', sequence + index)
  if existing[index] or seen[id] then
    letters[index] = 'e'
  elseif owners[spec.name] then
    letters[index] = 'd'
    deduplicated[#deduplicated + 1] = owners[spec.name]
  elseif not is_admitted(gate) then
    letters[index] = 'r'
  else
    local at = spec.run_at ~= '' and tonumber(spec.run_at) or now + (spec.delay ~= '' and spec.delay or 0)
    local at_text, source = string.format('%.0f', at), ARGV[count * 3 + index * 2]
    letters[index], seen[id] = at > now and 's' or 'q', true
    add(stored, id, now_text .. ' ' .. number .. ' 0 ' .. spec.deadline .. ' ' .. (at == now and '' or at_text) .. '\n' .. ARGV[index * 3])
    local partition, place = partition_for(ARGV[count * 3 + index * 2 - 1], generation, partitions), number
    if source ~= '' then
      partition, place = source_place(source, partition)
      make_way(partition, partition .. place .. number)
    end
    -- Others of this call are not in their lines yet.
    if source ~= '' or not first_of(partition) then vacated[partition] = true end
    add(members, 0, partition .. place .. number .. id)
    add(standing, id, partition .. place .. number .. string.format('%013.0f', at))
    add(beside, number, id)
    if at > now then add(later, at_text, number .. '0:' .. id) end
    if spec.deadline ~= '' then add(limits, spec.deadline, id) end
    if spec.name ~= '' then
      owners[spec.name] = id
      add(keys, spec.name, id)
      add(names, id, spec.name)
    end
    if spec.shared ~= '' then add(shares, id, spec.shared) end
  end
end
for key, list in pairs({ [defs] = stored, [places] = standing, [idempotency] = keys, [keyed] = names, [concurrency] = shares }) do write('HSET', key, list) end
for key, list in pairs({ [line] = members, [scheduled] = later, [aside] = beside, [deadlines] = limits }) do write('ZADD', key, list) end
has_head = next(vacated) ~= nil
fill_heads()
if tell_stored then tell_stored(letters) end
return { table.concat(letters), deduplicated, has_head and 'w' or '', gate and close_gate(gate) }
