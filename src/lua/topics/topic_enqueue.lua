--! keys: meta defs run scheduled retrying aside deadlines idempotency keyed concurrency line heads places feed
--! deduplication_keys: dedupe throttles
--! args: ...5
--! returns: as job_enqueue; the letter m for every job if the queue is not a topic
-- Enqueues jobs into a topic. First come id, spec and definition per job, as in job_enqueue. Then come, per job, the
-- hash of its key and the id of the job that it replays (or empty).
--@include lib/now
--@include lib/permissions
--@include jobs/enqueue/enqueue_spec
--@include topics/partition_queue
--@include topics/partition_generations
--@include limits/enqueue_rate_limiter
--@if deduplication
--@include deduplication/unique_rules
--@end

-- A new job goes to the end of its partition. A replay takes the position of its source, or goes before all waiting
-- jobs if the source is no longer retained.
local function partition_for(hash, generation, count)
  return generation .. string.format('%02x', hash % count)
end

-- Returns the partition and position of a replay's source. An old partition is used for as long as it has jobs.
local function source_place(source, partition)
  local text = redis.call('HGET', places, source)
  if not text then return partition, string.rep('0', 14) end
  local source_partition = string.sub(text, 1, 3)
  local is_old = string.sub(source_partition, 1, 1) ~= string.sub(partition, 1, 1) and first_in_partition(source_partition)
  return is_old and source_partition or partition, #text > 44 and string.sub(text, 45, 58) or string.sub(text, 4, 17)
end

-- Keeps a job that has already started at the front of its partition when a replay is inserted before it. The caller
-- recomputes the head afterwards.
local function keep_started_first(partition, member)
  local first = first_in_partition(partition)
  if not first or first < member then return end
  local id = string.sub(first, 32)
  local text, place = redis.call('HGET', run, id), redis.call('HGET', places, id)
  if not place then return end
  redis.call('ZREM', heads, head_member(place, id))
  -- A `run` record with no token after its state letter belongs to a job that was never claimed.
  if not text or string.find(text, '^.|') then return end
  redis.call('ZREM', line, first)
  redis.call('ZADD', line, 0, partition .. FRONT_POSITION .. id)
  redis.call('HSET', places, id, partition .. FRONT_POSITION .. string.sub(place, 32, 44) .. string.sub(place, 4, 31))
end

local count, ids, seen = #ARGV / 5, {}, {}
for index = 1, count do ids[index] = ARGV[index * 3 - 2] end
local generation, partitions = parse_generation(redis.call('HGET', meta, 'partitions'))
if not generation then return { string.rep('m', count), {}, '' } end
local existing, specs, owners = read('HMGET', defs, ids), {}, {}
for index = 1, count do
  specs[index] = parse_spec(ARGV[index * 3 - 1])
  local name = specs[index].name
  if name ~= '' and owners[name] == nil then owners[name] = owner_of(name) end
end
for _, set in ipairs({ scheduled, retrying, aside, deadlines }) do redis.call('ZCARD', set) end
for _, hash in ipairs({ run, idempotency, keyed, concurrency }) do redis.call('HLEN', hash) end
check_permissions(meta, MOVE_COMMANDS)
--@if deduplication
Keys.load(specs, count)
--@end
--@include jobs/enqueue/allocate_sequences
local letters, deduplicated, has_head = {}, {}, false
local stored, positions, later, index_members, limits, keys, names, shares, members = {}, {}, {}, {}, {}, {}, {}, {}, {}, {}
for index, id in ipairs(ids) do
  local spec, number = specs[index], string.format('%014.0f', sequence + index)
  if existing[index] or seen[id] then
    letters[index] = 'e'
  elseif owners[spec.name] then
    letters[index] = 'd'
    deduplicated[#deduplicated + 1] = owners[spec.name]
--@if deduplication
  elseif spec.rule and Keys.newest(spec.rule) then
    letters[index], deduplicated[#deduplicated + 1] = 'd', Keys.newest(spec.rule)
--@end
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
      keep_started_first(partition, partition .. place .. number)
    end
    -- Earlier jobs of this call are not in `line` yet.
    if source ~= '' or not first_in_partition(partition) then vacated[partition] = true end
    add(members, 0, partition .. place .. number .. id)
    add(positions, id, partition .. place .. number .. string.format('%013.0f', at))
    add(index_members, number, id)
    if at > now then add(later, at_text, number .. '0:' .. id) end
    if spec.deadline ~= '' then add(limits, spec.deadline, id) end
    if spec.name ~= '' then
      owners[spec.name] = id
      add(keys, spec.name, id)
      add(names, id, spec.name)
    end
    if spec.shared ~= '' then add(shares, id, spec.shared) end
--@if deduplication
    if spec.rule then Keys.take(id, spec.rule) end
--@end
  end
end
for key, list in pairs({ [defs] = stored, [places] = positions, [idempotency] = keys, [keyed] = names, [concurrency] = shares }) do write('HSET', key, list) end
for key, list in pairs({ [line] = members, [scheduled] = later, [aside] = index_members, [deadlines] = limits }) do write('ZADD', key, list) end
--@if deduplication
Keys.save()
--@end
has_head = next(vacated) ~= nil
fill_heads()
if record_enqueued then record_enqueued(letters) end
return { table.concat(letters), deduplicated, has_head and 'w' or '', gate and close_rate_limiter(gate) }
