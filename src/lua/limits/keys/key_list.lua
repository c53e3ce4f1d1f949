--! keys: meta defs fifo ready leases concurrency parked key_state key_settings
--! args: limit cursor waiting_max ...
--! flags: no-writes
--! returns: the next cursor or empty; 1 if some runnable jobs were not examined; now; per key: key, waiting, running,
--!   run time of its next job, blocker (p paused, m max in flight, r rate), until when, override, and the start and
--!   note of its pause (each empty if there is none)
-- Reports the usage of the listed concurrency keys. If none is listed, it reports up to `limit` keys after the cursor.
-- Keys are ordered by their short digest, which is the first half of the digest.
--@include lib/now
--@include lib/batch
--@include limits/keys/key_state
--@include limits/keys/key_labels
--@include limits/parked_member
local WINDOW, DIRECT_COUNT_MAX, GROUPS_MAX, DEFINITIONS_MAX, BYTES_MAX = 1000, 16, 100, 200, 524288
local policy, usage_by_key, candidates = read_key_policy(), {}, {}
local labels = parse_labels(policy.labels)
limit = tonumber(limit)

local function usage_for_key(key)
  if not usage_by_key[key] then
    local digest = redis.sha1hex(key)
    usage_by_key[key] = { key = key, digest = digest, short = string.sub(digest, 1, 20), waiting = 0, running = 0 }
    if key ~= '' and usage_by_key[key].short > cursor then candidates[#candidates + 1] = usage_by_key[key] end
  end
  return usage_by_key[key]
end

local function add_waiting(usage, count, order)
  usage.waiting = usage.waiting + count
  if not usage.order or order < usage.order then usage.order = order end
end

-- Counts the jobs at the front of `fifo` and `ready`. Returns whether jobs with a key may lie beyond.
local function count_unparked()
  local fifo_entries = redis.call('LRANGE', fifo, 0, WINDOW - 1)
  local ready_members = redis.call('ZRANGE', ready, 0, WINDOW - 1, 'WITHSCORES')
  local ids, orders, default_rank = {}, {}, priority_rank(0)
  for _, entry in ipairs(fifo_entries) do
    if #entry > 27 then
      ids[#ids + 1], orders[#orders + 1] = string.sub(entry, 28), default_rank .. entry
    end
  end
  for index = 1, #ready_members, 2 do
    local entry, score = ready_members[index], tonumber(ready_members[index + 1])
    ids[#ids + 1], orders[#orders + 1] = string.sub(entry, 28), priority_rank(score) .. entry
  end
  for index, key in ipairs(read('HMGET', concurrency, ids)) do
    if key then add_waiting(usage_for_key(key), 1, orders[index]) end
  end
  local entry_after_window = redis.call('LINDEX', fifo, WINDOW)
  if redis.call('ZCARD', ready) > WINDOW then return true end
  return entry_after_window and (not policy.is_fair or has_unindexed_backlog(policy, entry_after_window))
end

-- Counts the first jobs that are parked under a type alone. Only their definitions have their keys, so this is bounded
-- by count and size. Returns the set of labels whose jobs were all counted.
local function count_parked_by_type()
  local counted, range_start, definitions_left, bytes = {}, '-', DEFINITIONS_MAX, 0
  for _ = 1, GROUPS_MAX do
    local first = redis.call('ZRANGEBYLEX', parked, range_start, '+', 'LIMIT', 0, 1)[1]
    if not first then break end
    local group, digest = parked_under(first), string.sub(first, 1, 40)
    range_start = '(' .. digest .. 'g'
    if is_label(group) and not string.find(group, '\2', 1, true) then
      local members = redis.call('ZRANGEBYLEX', parked, '[' .. digest, range_start, 'LIMIT', 0, definitions_left + 1)
      for _, member in ipairs(members) do
        if definitions_left == 0 or bytes >= BYTES_MAX then return counted end
        local def = redis.call('HGET', defs, string.sub(member, 78)) or ''
        local key = parse_concurrency_key(def)
        definitions_left, bytes = definitions_left - 1, bytes + #def
        if key then add_waiting(usage_for_key(key), 1, string.sub(member, 41)) end
      end
      counted[group] = true
    end
  end
  return counted
end
local counted_labels = count_parked_by_type()

-- Adds the next keys among the groups of `parked` whose digests start with `prefix`. Returns whether it met jobs that
-- are parked under a type alone and were not counted.
local function add_parked(prefix)
  local range_start, count, has_unknown = cursor == '' and '[' .. prefix or '(' .. prefix .. cursor .. 'g', 0, false
  while count <= limit do
    local member = redis.call('ZRANGEBYLEX', parked, range_start, '(' .. prefix .. 'g', 'LIMIT', 0, 1)[1]
    if not member then break end
    local group = parked_under(member)
    local key = is_label(group) and string.match(group, '\2(.*)$')
    has_unknown = has_unknown or (is_label(group) and not key and not counted_labels[group])
    if prefix == '' then key = not is_label(group) and group end
    if key and key ~= '' then
      usage_for_key(key)
      count = count + 1
    end
    range_start = '(' .. string.sub(member, 1, #prefix + 20) .. 'g'
  end
  return has_unknown
end

-- Returns the number of members of `parked` that sort before `bound`. This is a binary search, because ACLs written for
-- earlier releases allow no command that returns a rank.
local function count_before(bound)
  local low, high = 0, redis.call('ZCARD', parked)
  while low < high do
    local middle = math.floor((low + high) / 2)
    if string.sub(redis.call('ZRANGE', parked, middle, middle)[1], 1, 41) < bound then
      low = middle + 1
    else
      high = middle
    end
  end
  return low
end

local function count_parked(usage, digest)
  local members = redis.call('ZRANGEBYLEX', parked, '[' .. digest, '(' .. digest .. ':', 'LIMIT', 0, DIRECT_COUNT_MAX)
  if #members == 0 then return end
  local count = #members
  if count >= DIRECT_COUNT_MAX then count = count_before(digest .. 'g') - count_before(digest) end
  add_waiting(usage, count, string.sub(members[1], 41))
end

local function report(usage, tenant)
  count_parked(usage, usage.digest)
  for _, label in ipairs(labels) do
    count_parked(usage, label.prefix .. usage.short)
  end
  local blocker, blocked_at = '', nil
  if tenant.paused_until then
    blocker, blocked_at = 'p', tenant.paused_until
  elseif tenant.max and usage.running >= tenant.max then
    blocker = 'm'
  elseif blocked_until(tenant) then
    blocker, blocked_at = 'r', blocked_until(tenant)
  end
  return {
    usage.key,
    math.min(usage.waiting, tonumber(waiting_max)),
    usage.running,
    string.sub(usage.order or '', 11, 23),
    blocker,
    blocked_at and blocked_at < FOREVER and blocked_at or '',
    format_override(tenant),
    tenant.paused_until and tenant.paused_since or '',
    tenant.note or '',
  }
end

local is_partial, is_listing, next_cursor = count_unparked(), #ARGV == args_read, ''
for _, key in ipairs(read('HMGET', concurrency, redis.call('ZRANGE', leases, 0, redis.call('ZCARD', leases)))) do
  if key then usage_for_key(key).running = usage_for_key(key).running + 1 end
end
local names, rows = { unpack(ARGV, args_read + 1) }, {}
if is_listing then
  is_partial = add_parked('') or is_partial
  for _, label in ipairs(labels) do
    add_parked(label.prefix)
  end
  local range_start = cursor == '' and '-' or '(' .. cursor .. 'g'
  for _, member in ipairs(redis.call('ZRANGEBYLEX', key_settings, range_start, '+', 'LIMIT', 0, limit + 1)) do
    usage_for_key(string.sub(member, 41))
  end
  table.sort(candidates, function(a, b)
    return a.short < b.short
  end)
  for index = 1, math.min(#candidates, limit) do
    names[index] = candidates[index].key
  end
  if #candidates > limit then next_cursor = candidates[limit].short end
end
local get_tenant, reported = load_keys(policy, names), {}
for _, key in ipairs(names) do
  local usage, tenant = usage_for_key(key), get_tenant(key)
  reported[key] = reported[key] or report(usage, tenant)
  -- A key whose pause has ended stays in `key_settings` until maintenance removes it.
  if not is_listing or usage.waiting + usage.running > 0 or has_override(tenant) or tenant.paused_until then
    rows[#rows + 1] = reported[key]
  end
end
return { next_cursor, is_partial and 1 or 0, now, rows }
