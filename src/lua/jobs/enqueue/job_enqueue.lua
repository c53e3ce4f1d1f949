--! keys: meta defs fifo ready scheduled aside deadlines idempotency keyed concurrency parked key_order feed wake?
--! deduplication_keys: run retrying dedupe throttles
--! args: ...3
--! returns: one letter per job (q queued, s scheduled, f follow-up, e id exists, d idempotency or deduplication key
--!   exists, r rate limited); the owners of the existing keys; flags (w a job can start sooner than before, n first
--!   jobs of the queue); ms until rate-limited jobs may be retried; with deduplication, the states of the owners
-- Enqueues jobs. Each has three arguments: id, spec (see enqueue_spec.lua) and definition. If the wake key is given, it
-- also wakes a worker.
--@include lib/now
--@include lib/batch
--@include lib/permissions
--@include jobs/enqueue/enqueue_spec
--@include limits/enqueue_rate_limiter
--@include jobs/enqueue/wake_worker
--@if deduplication
--@include lib/never
--@include streams/feed_moves
--@include limits/parked_member
--@include deduplication/unique_rules
--@end

-- Returns the parsed specs by position (nil for a plain job that is appended to `fifo`), the current owners of their
-- idempotency keys, and whether any job has a concurrency key. An invalid spec or a Redis key of the wrong type fails
-- the call before any write.
local function read_specs(count, can_append)
  local specs, idempotency_owners, has_concurrency_key = {}, {}, false
  for index = 1, count do
    local spec = ARGV[index * 3 - 1]
--@if deduplication
    spec = Keys.split_rule(spec, index)
    local has_rule = Keys.rules[index]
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
    for _, set in ipairs({ ready, scheduled, aside, deadlines }) do
      redis.call('ZCARD', set)
    end
    redis.call('HLEN', keyed)
    redis.call('HLEN', concurrency)
  end
  return specs, idempotency_owners, has_concurrency_key
end

-- Returns a 14-digit sequence number as its first 13 digits and its last digit. Lua formats numbers as floats, which is
-- slow, so only one in ten consecutive numbers is formatted.
local UNITS, formatted_tens, tens_text = { '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' }, nil, nil
local function sequence_digits(job_sequence)
  local unit = job_sequence % 10
  if job_sequence - unit ~= formatted_tens then
    formatted_tens, tens_text = job_sequence - unit, string.format('%013.0f', (job_sequence - unit) / 10)
  end
  return tens_text, UNITS[unit + 1]
end

-- `fifo` is sorted by time, so jobs cannot be appended to it after the server's clock went backwards.
-- `ARGV` is copied because a local is faster to read than a global.
local ARGV, fifo_last_time = ARGV, string.sub(redis.call('LINDEX', fifo, -1) or '', 1, 13)
local can_append, ids, is_created = now_text >= fifo_last_time, {}, {}
for index = 1, #ARGV / 3 do
  ids[index] = ARGV[index * 3 - 2]
end
local existing_defs = read('HMGET', defs, ids)
local specs, idempotency_owners, has_concurrency_key = read_specs(#ids, can_append)
local is_fair = has_concurrency_key and redis.call('HEXISTS', meta, 'fair') == 1
if is_fair then
  for _, set in ipairs({ parked, key_order }) do
    redis.call('ZCARD', set)
  end
end
--@if deduplication
Keys.load(#ids)
-- If all jobs are plain or unique, and all owners are queued, the call skips the checks and closures of debounce_rules.
local Debounce = nil
if next(specs) or #Keys.with_follow_up > 0 or Keys.has_claimed_owner or redis.call('EXISTS', scheduled) == 1 then
--@include deduplication/debounce_rules
end
check_permissions(meta, { 'HDEL', unpack(ENQUEUE_COMMANDS) })
--@else
-- Plain jobs need only the first two commands, RPUSH and HSET.
check_permissions(meta, ENQUEUE_COMMANDS, next(specs) and 3 or 2)
--@end
--@include jobs/enqueue/allocate_sequences
--@if deduplication
if Debounce then Debounce.repair() end
--@end
local letters, owner_ids, earliest_run_at = {}, {}, nil
-- The arguments of the writes at the end, named after their keys.
local def_fields, idempotency_fields, keyed_fields, concurrency_fields = {}, {}, {}, {}
local fifo_entries, ready_members, scheduled_members, aside_members, deadline_members = {}, {}, {}, {}, {}
for index = 1, #ids do
  local id, spec, definition, tens, unit = ids[index], specs[index], ARGV[index * 3], sequence_digits(sequence + index)
--@if deduplication
  local field, rule = Keys.fields[index], Keys.rules[index]
  local holder, is_debounced = Keys.newest[field], rule and rule.is_debounce
  if holder and is_debounced and not (existing_defs[index] or is_created[id]) then
    holder = Debounce.merge_into_holder(id, spec, definition, field, rule)
  end
--@end
  -- @guard redis-enqueue-deduplicates-id
  if existing_defs[index] or is_created[id] then
    letters[index] = 'e'
  elseif spec and idempotency_owners[spec.idempotency_key] then
    letters[index] = 'd'
    owner_ids[#owner_ids + 1] = idempotency_owners[spec.idempotency_key]
--@if deduplication
  elseif holder then
    letters[index], owner_ids[#owner_ids + 1] = 'd', holder
--@end
  elseif rate_limiter and not is_admitted(rate_limiter) then
    letters[index] = 'r'
--@if deduplication
  elseif is_debounced then
    letters[index], is_created[id] = Debounce.create(id, spec, definition, field, rule, tens .. unit), true
  elseif not spec then
    if field then Keys.take(id, field, rule) end
--@else
  elseif not spec then
--@end
    letters[index], is_created[id] = 'q', true
    -- The header (see lib/job_record.lua) has priority 0, and an empty deadline and run time.
    add(def_fields, id, now_text .. ' ' .. tens .. unit .. ' 0  \n' .. definition)
    fifo_entries[#fifo_entries + 1] = now_text .. tens .. unit .. id
  else
    local priority, deadline, idempotency_key = spec.priority, spec.deadline, spec.idempotency_key
    local job_sequence = tens .. unit
    local run_at = now
    if spec.run_at ~= '' then
      run_at = tonumber(spec.run_at)
    elseif spec.delay ~= '' then
      run_at = now + spec.delay
    end
    letters[index], is_created[id] = run_at > now and 's' or 'q', true
    local run_at_text = string.format('%.0f', run_at)
    local header = now_text .. ' ' .. job_sequence .. ' ' .. priority .. ' ' .. deadline .. ' ' .. run_at_text
    add(def_fields, id, header .. '\n' .. definition)
    if run_at > now then
      add(scheduled_members, run_at_text, job_sequence .. priority .. ':' .. id)
      add(aside_members, job_sequence, id)
      earliest_run_at = math.min(earliest_run_at or run_at, run_at)
    elseif priority == '0' and run_at == now and can_append then
      fifo_entries[#fifo_entries + 1] = now_text .. job_sequence .. id
    else
      add(ready_members, -priority, string.format('%013.0f', run_at) .. job_sequence .. id)
      add(aside_members, job_sequence, id)
    end
    if deadline ~= '' then add(deadline_members, deadline, id) end
    if idempotency_key ~= '' then
      -- @guard redis-batch-deduplicates-key
      idempotency_owners[idempotency_key] = id
      add(idempotency_fields, idempotency_key, id)
      add(keyed_fields, id, idempotency_key)
    end
    if spec.concurrency_key ~= '' then add(concurrency_fields, id, spec.concurrency_key) end
--@if deduplication
    if field then Keys.take(id, field, rule) end
--@end
  end
end
-- Whether a job can start sooner than any job could before, in which case a worker must be woken.
local is_sooner = false
if earliest_run_at then
  local first_due = redis.call('ZRANGE', scheduled, 0, 0, 'WITHSCORES')[2]
  is_sooner = not first_due or earliest_run_at < tonumber(first_due)
end
if is_fair then
--@include limits/keys/fair_enqueue
end
-- An existing `fifo` always has a runnable job, because it is deleted when only placeholders remain.
if not is_sooner and #fifo_entries + #ready_members > 0 and fifo_last_time == '' then
  is_sooner = redis.call('EXISTS', ready) == 0
end
write('HSET', defs, def_fields)
write('RPUSH', fifo, fifo_entries)
write('ZADD', ready, ready_members)
write('ZADD', scheduled, scheduled_members)
write('ZADD', aside, aside_members)
write('ZADD', deadlines, deadline_members)
write('HSET', idempotency, idempotency_fields)
write('HSET', keyed, keyed_fields)
write('HSET', concurrency, concurrency_fields)
--@if deduplication
Keys.save()
is_sooner = is_sooner or (Debounce and Debounce.should_wake_worker)
--@end
if is_sooner and wake then wake_one(1) end
if record_enqueued then record_enqueued(letters) end
local flags = (is_sooner and 'w' or '') .. (sequence == 0 and 'n' or '')
local retry_after_ms = nil
if rate_limiter then retry_after_ms = close_rate_limiter(rate_limiter) end
local reply = { table.concat(letters), owner_ids, flags, retry_after_ms }
--@if deduplication
-- The states of the owners save the client a second call.
reply[4] = retry_after_ms or ''
reply[5] = Debounce and table.concat(Debounce.state_letters(owner_ids)) or string.rep('q', #owner_ids)
--@end
return reply
