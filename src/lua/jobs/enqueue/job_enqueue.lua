-- Enqueues a batch of jobs. It checks all jobs first, then collects their writes, and sends one command per key. If the
-- wake key is given, it also wakes a worker. A plain job has an empty spec: all defaults. A job is not created if an
-- existing job, its owner, has the same idempotency or deduplication key.
--
--! keys: meta definitions fifo ready scheduled waiting_index deadlines idempotency_owners idempotency_keys
--!   concurrency_keys parked key_order feed wake?
--! deduplication_keys: runs retrying dedupe throttles
--! args per job:
--!   id
--!   spec        its priority, timing and keys (see enqueue_spec.lua)
--!   definition  its `Definition`, without the header
--! returns:
--!   codes           an `EnqueueCode` per job
--!   owner_ids       the existing job for each DEDUPLICATED code
--!   flags           any number of `EnqueueFlag`
--!   retry_after_ms  when rate-limited jobs may be sent again
--!   owner_states    a `StateCode` per owner, in the deduplication variant only
--@include lib/now lib/batch lib/permissions jobs/enqueue/enqueue_spec jobs/enqueue/wake_worker
--@if deduplication
--@include streams/feed_moves limits/parked_member deduplication/unique_rules
--@end

-- Returns the parsed specs by position (nil for a plain job that is appended to `Key.fifo`), the current owners of
-- their idempotency keys, and whether any job has a concurrency key. An invalid spec or a Redis key of the wrong type
-- fails the call before any write.
local function read_specs(count, can_append)
  local specs, idempotency_owners, has_concurrency_key = {}, {}, false
  for index = 1, count do
    local spec = EnqueueArgs.spec(ARGV, index)
--@if deduplication
    spec = dedupe_keys.split_rule(spec, index)
    local has_rule = dedupe_keys.rules[index]
--@else
    local has_rule = false
--@end
    if spec ~= '' or not can_append or has_rule then
      local parsed_spec = parse_spec(spec)
      specs[index] = parsed_spec
      if parsed_spec.concurrency_key ~= '' then has_concurrency_key = true end
      local idempotency_key = parsed_spec.idempotency_key
      if idempotency_key ~= '' and idempotency_owners[idempotency_key] == nil then
        idempotency_owners[idempotency_key] = idempotency_owner(idempotency_key)
      end
    end
  end
  if next(specs) then
    for _, set in ipairs({ Key.ready, Key.scheduled, Key.waiting_index, Key.deadlines }) do
      AssertType.sorted_set(set)
    end
    AssertType.hash(Key.idempotency_keys)
    AssertType.hash(Key.concurrency_keys)
  end
  return specs, idempotency_owners, has_concurrency_key
end

-- Returns a 14-digit sequence number as its first 13 digits and its last digit. Lua formats numbers as floats, which is
-- slow, so only one in ten consecutive numbers is formatted.
local DIGITS, formatted_tens, tens_text = { '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' }, nil, nil
local function sequence_digits(job_sequence)
  local ones = job_sequence % 10
  if job_sequence - ones ~= formatted_tens then
    formatted_tens, tens_text = job_sequence - ones, string.format('%013.0f', (job_sequence - ones) / 10)
  end
  return tens_text, DIGITS[ones + 1]
end

-- `Key.fifo` is sorted by time, so jobs cannot be appended to it after the server's clock went backwards.
-- `ARGV` is copied because a local is faster to read than a global.
local ARGV, fifo_last_time = ARGV, Entry.run_at(redis.call('LINDEX', Key.fifo, -1) or '')
local can_append, ids, is_created = now_text >= fifo_last_time, {}, {}
for index = 1, #ARGV / ArgCount.NEW_JOB do
  ids[index] = EnqueueArgs.id(ARGV, index)
end
local existing_definitions = batch_read('HMGET', Key.definitions, ids)
local specs, idempotency_owners, has_concurrency_key = read_specs(#ids, can_append)
-- In a fair queue, concurrency keys take turns to start jobs.
local is_fair = has_concurrency_key and redis.call('HEXISTS', Key.meta, Meta.FAIR_SINCE) == 1
if is_fair then
  for _, set in ipairs({ Key.parked, Key.key_order }) do
    AssertType.sorted_set(set)
  end
end
--@if deduplication
dedupe_keys.load(#ids)
-- If all jobs are plain or unique, and all owners are queued, the call skips the checks and closures of debounce_rules.
local debounce = nil
if
  next(specs)
  or #dedupe_keys.with_follow_up > 0
  or dedupe_keys.has_claimed_owner
  or redis.call('EXISTS', Key.scheduled) == 1
then
  -- Sets `debounce` to a table with `repair`, `merge_into_holder`, `create`, `read_states` and `should_wake_worker`.
--@include deduplication/debounce_rules
end
check_permissions(Key.meta, { 'HDEL', unpack(ENQUEUE_COMMANDS) })
--@else
-- The last argument is how many of RPUSH, HSET and ZADD to check. A batch of plain jobs sends no ZADD.
check_permissions(Key.meta, ENQUEUE_COMMANDS, next(specs) and 3 or 2)
--@end

-- This include makes the first write, which reserves a sequence number per job. It defines:
-- - sequence: the last number before this batch.
-- - rate_limiter: the enqueue rate limiter or nil, for `is_admitted` and `close_rate_limiter`.
-- - record_enqueued: a function that writes the jobs' feed events, or nil.
--@include jobs/enqueue/admit_jobs
--@if deduplication
if debounce then debounce.repair() end
--@end

local codes, owner_ids, earliest_run_at = {}, {}, nil
-- The arguments of the writes at the end, named after their keys.
local definition_fields, owner_fields, idempotency_fields, concurrency_fields = {}, {}, {}, {}
local fifo_entries, ready_members, scheduled_members, index_members, deadline_members = {}, {}, {}, {}, {}
for index = 1, #ids do
  local id = ids[index]
  local spec = specs[index]
  local definition = EnqueueArgs.definition(ARGV, index)
  local tens, ones = sequence_digits(sequence + index)
--@if deduplication
  local field, rule = dedupe_keys.fields[index], dedupe_keys.rules[index]
  local dedupe_owner, is_debounced = dedupe_keys.newest[field], rule and rule.is_debounce
  if dedupe_owner and is_debounced and not (existing_definitions[index] or is_created[id]) then
    dedupe_owner = debounce.merge_into_holder(id, spec, definition, field, rule)
  end
--@end
  -- @guard redis-enqueue-deduplicates-id
  if existing_definitions[index] or is_created[id] then
    codes[index] = EnqueueCode.ID_EXISTS
  elseif spec and idempotency_owners[spec.idempotency_key] then
    codes[index] = EnqueueCode.DEDUPLICATED
    owner_ids[#owner_ids + 1] = idempotency_owners[spec.idempotency_key]
--@if deduplication
  elseif dedupe_owner then
    codes[index], owner_ids[#owner_ids + 1] = EnqueueCode.DEDUPLICATED, dedupe_owner
--@end
  elseif rate_limiter and not is_admitted(rate_limiter) then
    codes[index] = EnqueueCode.RATE_LIMITED
--@if deduplication
  elseif is_debounced then
    codes[index], is_created[id] = debounce.create(id, spec, definition, field, rule, tens .. ones), true
  elseif not spec then
    if field then dedupe_keys.take(id, field, rule) end
--@else
  elseif not spec then
--@end
    codes[index], is_created[id] = EnqueueCode.QUEUED, true
    add_pair(definition_fields, id, now_text .. ' ' .. tens .. ones .. Definition.DEFAULT_HEADER_END .. definition)
    fifo_entries[#fifo_entries + 1] = now_text .. tens .. ones .. id
  else
    local priority, deadline, idempotency_key = spec.priority, spec.deadline, spec.idempotency_key
    local job_sequence = tens .. ones
    local run_at = now
    if spec.run_at ~= '' then
      run_at = tonumber(spec.run_at)
    elseif spec.delay ~= '' then
      run_at = now + spec.delay
    end
    codes[index], is_created[id] = run_at > now and EnqueueCode.SCHEDULED or EnqueueCode.QUEUED, true
    local run_at_text = Format.integer(run_at)
    local header = now_text .. ' ' .. job_sequence .. ' ' .. priority .. ' ' .. deadline .. ' ' .. run_at_text
    add_pair(definition_fields, id, header .. '\n' .. definition)
    if run_at > now then
      add_pair(scheduled_members, run_at_text, Delayed.member(job_sequence, priority, id))
      add_pair(index_members, job_sequence, id)
      earliest_run_at = math.min(earliest_run_at or run_at, run_at)
    elseif priority == '0' and run_at == now and can_append then
      fifo_entries[#fifo_entries + 1] = now_text .. job_sequence .. id
    else
      add_pair(ready_members, -priority, Format.time(run_at) .. job_sequence .. id)
      add_pair(index_members, job_sequence, id)
    end
    if deadline ~= '' then add_pair(deadline_members, deadline, id) end
    if idempotency_key ~= '' then
      -- @guard redis-batch-deduplicates-key
      idempotency_owners[idempotency_key] = id
      add_pair(owner_fields, idempotency_key, id)
      add_pair(idempotency_fields, id, idempotency_key)
    end
    if spec.concurrency_key ~= '' then add_pair(concurrency_fields, id, spec.concurrency_key) end
--@if deduplication
    if field then dedupe_keys.take(id, field, rule) end
--@end
  end
end

-- A worker must be woken if a new job can start sooner than any job could before.
local should_wake_worker = false
if earliest_run_at then
  local first_due = redis.call('ZRANGE', Key.scheduled, 0, 0, 'WITHSCORES')[2] -- the lowest score
  should_wake_worker = not first_due or earliest_run_at < tonumber(first_due)
end
if is_fair then
  -- Defines `join_rotation`, which gives new keys a turn, and `priority_rank`, which turns a score into sortable text.
--@include limits/keys/key_order limits/parked_member
  -- A fair queue claims from `Key.parked`, where runnable jobs are grouped by the digest of their concurrency key. Move
  -- the new jobs there from `fifo_entries` and `ready_members`, so that a claim finds each key without reading the
  -- backlog. Jobs without a key stay, and a later claim moves them.
  local key_by_id, digests, rotation_members, parked_members = {}, {}, {}, {}
  local keyless_fifo_entries, keyless_ready_members = {}, {}
  for index = 1, #concurrency_fields, 2 do
    key_by_id[concurrency_fields[index]] = concurrency_fields[index + 1]
  end

  -- Returns false if the job has no concurrency key.
  local function park(entry, rank)
    local key = key_by_id[Entry.id(entry)]
    if not key then return false end
    if not digests[key] then
      digests[key] = redis.sha1hex(key)
      rotation_members[#rotation_members + 1] = digests[key] .. key
    end
    -- All scores are 0, so the members sort as text: by key, then priority, then time.
    add_pair(parked_members, '0', digests[key] .. rank .. entry)
    return true
  end

  local default_rank = priority_rank(0) -- every job in `Key.fifo` has priority 0
  for _, entry in ipairs(fifo_entries) do
    local is_parked = park(entry, default_rank)
    if is_parked then
      add_pair(index_members, Entry.sequence(entry), Entry.id(entry))
    else
      keyless_fifo_entries[#keyless_fifo_entries + 1] = entry
    end
  end
  for index = 1, #ready_members, 2 do
    local score, entry = ready_members[index], ready_members[index + 1]
    local is_parked = park(entry, priority_rank(score))
    if not is_parked then add_pair(keyless_ready_members, score, entry) end
  end
  fifo_entries, ready_members = keyless_fifo_entries, keyless_ready_members
  if #parked_members > 0 then
    local was_empty = redis.call('EXISTS', Key.parked) == 0
    batch_write('ZADD', Key.parked, parked_members)
    local new_key_count = join_rotation(rotation_members)
    if new_key_count > 0 or was_empty then should_wake_worker = true end
  end
end
-- Also wake a worker if the queue had no runnable job. `Key.fifo` exists only while it has one.
if not should_wake_worker and #fifo_entries + #ready_members > 0 and fifo_last_time == '' then
  should_wake_worker = redis.call('EXISTS', Key.ready) == 0
end

batch_write('HSET', Key.definitions, definition_fields)
batch_write('RPUSH', Key.fifo, fifo_entries)
batch_write('ZADD', Key.ready, ready_members)
batch_write('ZADD', Key.scheduled, scheduled_members)
batch_write('ZADD', Key.waiting_index, index_members)
batch_write('ZADD', Key.deadlines, deadline_members)
batch_write('HSET', Key.idempotency_owners, owner_fields)
batch_write('HSET', Key.idempotency_keys, idempotency_fields)
batch_write('HSET', Key.concurrency_keys, concurrency_fields)
--@if deduplication
dedupe_keys.save()
should_wake_worker = should_wake_worker or (debounce and debounce.should_wake_worker)
--@end

if should_wake_worker and Key.wake then wake_one(1) end -- store at most one wake-up token
if record_enqueued then record_enqueued(codes) end
-- `sequence` is 0 if the queue has never had a job.
local flags = (should_wake_worker and EnqueueFlag.WAKE_WORKER or '') .. (sequence == 0 and EnqueueFlag.FIRST_JOB or '')
local retry_after_ms = nil
if rate_limiter then retry_after_ms = close_rate_limiter(rate_limiter) end
local reply = { table.concat(codes), owner_ids, flags, retry_after_ms }
--@if deduplication
-- The states of the owners save the client a second call.
reply[ReplyIndex.RETRY_AFTER] = retry_after_ms or ''
reply[ReplyIndex.OWNER_STATES] = debounce and table.concat(debounce.read_states(owner_ids))
  or string.rep(StateCode.QUEUED, #owner_ids)
--@end
return reply
