--! keys: meta defs run scheduled retrying aside deadlines idempotency keyed concurrency line heads places feed
--! deduplication_keys: dedupe throttles
--! args: ...5
--! returns: as job_enqueue; the letter m for every job if the queue is not a topic
-- Enqueues jobs into a topic. First come id, spec and definition per job, as in job_enqueue. Then come, per job, the
-- hash of its key and the position of the job that it replays (or empty).
--@include lib/now
--@include lib/permissions
--@include jobs/enqueue/enqueue_spec
--@include topics/partition_queue
--@include topics/partition_generations
--@include limits/enqueue_rate_limiter
--@if deduplication
--@include deduplication/unique_rules
--@end

-- A new job goes to the end of its partition. A replay takes the position of its source. topics/partition_queue.lua
-- describes the layouts of `line` and `places`.

local function has_job_after(partition, position)
  local later_positions, partition_end = '(' .. partition .. position .. '~', '(' .. partition .. '~'
  if redis.call('ZRANGEBYLEX', line, later_positions, partition_end, 'LIMIT', 0, 1)[1] then return true end
  -- The original position of a job that was moved to the front follows its run time.
  local first_member = first_in_partition(partition)
  local placement = first_member and redis.call('HGET', places, string.sub(first_member, 32))
  return placement and #placement > 44 and string.sub(placement, 45, 58) > position
end

-- Returns the old partition of a key if its current partition waits for a job with a greater position. That job may
-- wait for the replay, so the replay must join the old partitions.
local function old_partition_for(key_hash, position, partitions)
  local old_generation, old_count = parse_generation(redis.call('HGET', meta, 'before'))
  if not old_generation then return nil end
  local step = greatest_common_divisor(old_count, partitions)
  for old_number = key_hash % step, old_count - 1, step do
    if has_job_after(old_generation .. string.format('%02x', old_number), position) then
      return old_generation .. string.format('%02x', key_hash % old_count)
    end
  end
  return nil
end

-- Keeps a job that has already started at the front of its partition when a replay is inserted before it. The caller
-- recomputes the head afterwards.
local function keep_started_first(partition, member)
  local first_member = first_in_partition(partition)
  if not first_member or first_member < member then return end
  local id = string.sub(first_member, 32)
  local run_text, placement = redis.call('HGET', run, id), redis.call('HGET', places, id)
  if not placement then return end
  redis.call('ZREM', heads, head_member(placement, id))
  -- A `run` record with no token after its state letter belongs to a job that was never claimed.
  if not run_text or string.find(run_text, '^.|') then return end
  redis.call('ZREM', line, first_member)
  redis.call('ZADD', line, 0, partition .. FRONT_POSITION .. id)
  local run_at, original_position = string.sub(placement, 32, 44), string.sub(placement, 4, 31)
  redis.call('HSET', places, id, partition .. FRONT_POSITION .. run_at .. original_position)
end

local count, ids, is_in_batch = #ARGV / 5, {}, {}
for index = 1, count do
  ids[index] = ARGV[index * 3 - 2]
end
local generation, partitions = parse_generation(redis.call('HGET', meta, 'partitions'))
if not generation then return { string.rep('m', count), {}, '' } end
local existing, specs, owners = read('HMGET', defs, ids), {}, {}
for index = 1, count do
--@if deduplication
  specs[index] = parse_spec(Keys.split_rule(ARGV[index * 3 - 1], index))
--@else
  specs[index] = parse_spec(ARGV[index * 3 - 1])
--@end
  local name = specs[index].idempotency_key
  if name ~= '' and owners[name] == nil then owners[name] = idempotency_owner(name) end
end
for _, set in ipairs({ scheduled, retrying, aside, deadlines }) do
  redis.call('ZCARD', set)
end
for _, hash in ipairs({ run, idempotency, keyed, concurrency }) do
  redis.call('HLEN', hash)
end
check_permissions(meta, MOVE_COMMANDS)
--@if deduplication
Keys.load(count)
--@end
--@include jobs/enqueue/allocate_sequences
local letters, deduplicated = {}, {}
-- The pending writes, by key.
local hash_fields = { [defs] = {}, [places] = {}, [idempotency] = {}, [keyed] = {}, [concurrency] = {} }
local set_members = { [line] = {}, [scheduled] = {}, [aside] = {}, [deadlines] = {} }
for index, id in ipairs(ids) do
  local spec, sequence_text = specs[index], string.format('%014.0f', sequence + index)
  if existing[index] or is_in_batch[id] then
    letters[index] = 'e'
  elseif owners[spec.idempotency_key] then
    letters[index] = 'd'
    deduplicated[#deduplicated + 1] = owners[spec.idempotency_key]
--@if deduplication
  elseif Keys.newest[Keys.fields[index]] then
    letters[index], deduplicated[#deduplicated + 1] = 'd', Keys.newest[Keys.fields[index]]
--@end
  elseif not is_admitted(rate_limiter) then
    letters[index] = 'r'
  else
    local run_at = now
    if spec.run_at ~= '' then
      run_at = tonumber(spec.run_at)
    elseif spec.delay ~= '' then
      run_at = now + spec.delay
    end
    local run_at_text = string.format('%.0f', run_at)
    local key_hash, source_position = ARGV[count * 3 + index * 2 - 1], ARGV[count * 3 + index * 2]
    letters[index], is_in_batch[id] = run_at > now and 's' or 'q', true
    local stored_run_at = run_at == now and '' or run_at_text
    local header = now_text .. ' ' .. sequence_text .. ' 0 ' .. spec.deadline .. ' ' .. stored_run_at
    add(hash_fields[defs], id, header .. '\n' .. ARGV[index * 3])
    local partition, position = generation .. string.format('%02x', key_hash % partitions), sequence_text
    if source_position ~= '' then
      position = string.format('%014.0f', source_position)
      partition = old_partition_for(key_hash, position, partitions) or partition
      keep_started_first(partition, partition .. position .. sequence_text)
    end
    -- Earlier jobs of this call are not in `line` yet.
    if source_position ~= '' or not first_in_partition(partition) then partitions_needing_head[partition] = true end
    add(set_members[line], 0, partition .. position .. sequence_text .. id)
    add(hash_fields[places], id, partition .. position .. sequence_text .. string.format('%013.0f', run_at))
    add(set_members[aside], sequence_text, id)
    if run_at > now then add(set_members[scheduled], run_at_text, sequence_text .. '0:' .. id) end
    if spec.deadline ~= '' then add(set_members[deadlines], spec.deadline, id) end
    if spec.idempotency_key ~= '' then
      owners[spec.idempotency_key] = id
      add(hash_fields[idempotency], spec.idempotency_key, id)
      add(hash_fields[keyed], id, spec.idempotency_key)
    end
    if spec.concurrency_key ~= '' then add(hash_fields[concurrency], id, spec.concurrency_key) end
--@if deduplication
    if Keys.fields[index] then Keys.take(id, Keys.fields[index], Keys.rules[index]) end
--@end
  end
end
for key, fields in pairs(hash_fields) do
  write('HSET', key, fields)
end
for key, members in pairs(set_members) do
  write('ZADD', key, members)
end
--@if deduplication
Keys.save()
--@end
local has_head = next(partitions_needing_head) ~= nil
fill_heads()
if record_enqueued then record_enqueued(letters) end
local retry_after_ms = nil
if rate_limiter then retry_after_ms = close_rate_limiter(rate_limiter) end
return { table.concat(letters), deduplicated, has_head and 'w' or '', retry_after_ms }
