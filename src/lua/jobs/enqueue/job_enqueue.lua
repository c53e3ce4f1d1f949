--! keys: meta defs fifo ready scheduled aside deadlines idempotency keyed concurrency parked key_order feed wake?
--! deduplication_keys: run retrying dedupe throttles
--! args: ...3
--! returns: one letter per job (q queued, s scheduled, f follow-up, e id exists, d idempotency or deduplication key exists, r rate limited); the owners of the existing keys; flags (w a job can start sooner than before, n first jobs of the queue); ms until rate-limited jobs may be retried; with deduplication, the states of the owners
-- Enqueues jobs. Each has three arguments: id, spec (see enqueue_spec.lua) and definition. If the wake key is given, it
-- also wakes a worker.
--@include lib/now
--@include lib/batch
--@include lib/permissions
--@include jobs/enqueue/enqueue_spec
--@include limits/enqueue_rate_limiter
--@include jobs/enqueue/wake_worker
--@if deduplication
--@include deduplication/debounce_rules
--@include deduplication/holder_states
Debounce.check()
--@end

-- Returns the parsed specs by position (nil for a plain job that is appended to `fifo`), and the current owners of
-- their idempotency keys, and whether any job has a concurrency key. An invalid spec or a key of the wrong type fails the
-- call before any write.
local function read_specs(count, is_plain)
  local specs, owners, has_concurrency_key = {}, {}, false
  for index = 1, count do
    local spec = ARGV[index * 3 - 1]
    if spec ~= '' or not is_plain then
      local each = parse_spec(spec)
      specs[index], has_concurrency_key = each, has_concurrency_key or each.shared ~= ''
      if each.name ~= '' and owners[each.name] == nil then owners[each.name] = owner_of(each.name) end
    end
  end
  if next(specs) then
    for _, set in ipairs({ ready, scheduled, aside, deadlines }) do redis.call('ZCARD', set) end
    redis.call('HLEN', keyed)
    redis.call('HLEN', concurrency)
  end
  check_permissions(meta, ENQUEUE_COMMANDS, next(specs) and 3 or 2)
  return specs, owners, has_concurrency_key
end

-- Returns a 14-digit sequence number as its first 13 digits and its last digit. Lua formats numbers as floats, which is
-- slow, so only one in ten consecutive numbers is formatted.
local UNITS, written_tens, tens_text = { '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' }, nil, nil
local function digits_of(number)
  local unit = number % 10
  if number - unit ~= written_tens then written_tens, tens_text = number - unit, string.format('%013.0f', (number - unit) / 10) end
  return tens_text, UNITS[unit + 1]
end

local ARGV, last = ARGV, string.sub(redis.call('LINDEX', fifo, -1) or '', 1, 13)
local is_plain, ids, seen = now_text >= last, {}, {}
for index = 1, #ARGV / 3 do ids[index] = ARGV[index * 3 - 2] end
local existing = read('HMGET', defs, ids)
local specs, owners, has_concurrency_key = read_specs(#ids, is_plain)
local is_fair = has_concurrency_key and redis.call('HEXISTS', meta, 'fair') == 1
if is_fair then
  for _, set in ipairs({ parked, key_order }) do redis.call('ZCARD', set) end
end
--@if deduplication
Keys.load(specs, #ids)
--@end
--@include jobs/enqueue/allocate_sequences
--@if deduplication
Debounce.repair()
--@end
local letters, deduplicated, first_at = {}, {}, nil
local stored, fresh, prior, later, index_members, limits, keys, names, shares = {}, {}, {}, {}, {}, {}, {}, {}, {}
for index = 1, #ids do
  local id, spec, body, tens, unit = ids[index], specs[index], ARGV[index * 3], digits_of(sequence + index)
--@if deduplication
  local rule = not (existing[index] or seen[id]) and spec and spec.rule
  local holder = rule and Debounce.absorb(id, spec, body)
--@end
  -- @guard redis-enqueue-deduplicates-id
  if existing[index] or seen[id] then
    letters[index] = 'e'
  elseif spec and owners[spec.name] then
    letters[index] = 'd'
    deduplicated[#deduplicated + 1] = owners[spec.name]
--@if deduplication
  elseif holder then
    letters[index], deduplicated[#deduplicated + 1] = 'd', holder
--@end
  elseif gate and not is_admitted(gate) then
    letters[index] = 'r'
--@if deduplication
  elseif rule and rule.kind == 'd' then
    letters[index], seen[id] = Debounce.create(id, spec, body, tens .. unit), true
  elseif not spec or spec.is_default and is_plain then
    if rule then Keys.take(id, rule) end
--@else
  elseif not spec then
--@end
    letters[index], seen[id] = 'q', true
    add(stored, id, now_text .. ' ' .. tens .. unit .. ' 0  \n' .. body)
    fresh[#fresh + 1] = now_text .. tens .. unit .. id
  else
    local priority, deadline, name, number = spec.priority, spec.deadline, spec.name, tens .. unit
    local at = spec.run_at ~= '' and tonumber(spec.run_at) or now + (spec.delay ~= '' and spec.delay or 0)
    letters[index], seen[id] = at > now and 's' or 'q', true
    local at_text = string.format('%.0f', at)
    add(stored, id, now_text .. ' ' .. number .. ' ' .. priority .. ' ' .. deadline .. ' ' .. at_text .. '\n' .. body)
    if at > now then
      add(later, at_text, number .. priority .. ':' .. id)
      add(index_members, number, id)
      first_at = math.min(first_at or at, at)
    elseif priority == '0' and at == now and is_plain then
      fresh[#fresh + 1] = now_text .. number .. id
    else
      add(prior, -priority, string.format('%013.0f', at) .. number .. id)
      add(index_members, number, id)
    end
    if deadline ~= '' then add(limits, deadline, id) end
    if name ~= '' then
      -- @guard redis-batch-deduplicates-key
      owners[name] = id
      add(keys, name, id)
      add(names, id, name)
    end
    if spec.shared ~= '' then add(shares, id, spec.shared) end
--@if deduplication
    if rule then Keys.take(id, rule) end
--@end
  end
end
local is_sooner = false
if first_at then
  local first_due = redis.call('ZRANGE', scheduled, 0, 0, 'WITHSCORES')[2]
  is_sooner = not first_due or first_at < tonumber(first_due)
end
if is_fair then
--@include limits/keys/fair_enqueue
end
-- An existing `fifo` always has a runnable job, because it is deleted when only placeholders remain.
if not is_sooner and #fresh + #prior > 0 and last == '' then is_sooner = redis.call('EXISTS', ready) == 0 end
write('HSET', defs, stored)
write('RPUSH', fifo, fresh)
write('ZADD', ready, prior)
write('ZADD', scheduled, later)
write('ZADD', aside, index_members)
write('ZADD', deadlines, limits)
write('HSET', idempotency, keys)
write('HSET', keyed, names)
write('HSET', concurrency, shares)
--@if deduplication
Keys.save()
is_sooner = is_sooner or Debounce.is_sooner
--@end
if is_sooner and wake then wake_one(1) end
if record_enqueued then record_enqueued(letters) end
local reply = { table.concat(letters), deduplicated, (is_sooner and 'w' or '') .. (sequence == 0 and 'n' or ''), gate and close_rate_limiter(gate) }
--@if deduplication
reply[4], reply[5] = reply[4] or '', holder_states(deduplicated, not Keys.has_throttle)
--@end
return reply
