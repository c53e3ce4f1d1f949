-- Reports the usage of concurrency keys: either the given keys, or one page of all keys in the order of their digests.
-- Parked jobs are runnable jobs that wait in `Key.parked`, grouped by the digest (SHA-1) of their concurrency key. Jobs
-- that a worker had no handler for are grouped by a label for their type instead. A tenant is the parsed state of one
-- concurrency key.
--
--! keys: meta definitions fifo ready leases concurrency_keys parked key_state key_settings
--! args:
--!   limit        the size of the page
--!   cursor       the short digest after which the page starts, or empty
--!   waiting_max  the highest count of waiting jobs to report
--! args per requested key:
--!   key
--! returns:
--!   next_cursor  empty on the last page
--!   is_partial   1 if some runnable jobs were not examined
--!   now          the server's time
--!   rows         a row per key (see `report`)
--! flags: no-writes
--@include lib/now lib/batch limits/keys/key_state limits/keys/key_labels limits/parked_member

local WINDOW = 1000 -- jobs examined at the front of the queue
local DIRECT_COUNT_MAX = 16 -- larger groups are counted by bisection
local GROUPS_MAX, DEFINITIONS_MAX, BYTES_MAX = 100, 200, 524288 -- bounds of `count_parked_by_type`
local policy, usage_by_key, candidates = read_key_policy(), {}, {}
local labels = parse_labels(policy.labels)
limit = tonumber(limit)

-- Returns the counters of a key. A new key after the cursor becomes a candidate for the page.
local function usage_for_key(key)
  if not usage_by_key[key] then
    local digest = redis.sha1hex(key)
    usage_by_key[key] = { key = key, digest = digest, short_digest = Digest.short(digest), waiting = 0, running = 0 }
    if key ~= '' and usage_by_key[key].short_digest > cursor then candidates[#candidates + 1] = usage_by_key[key] end
  end
  return usage_by_key[key]
end

local function add_waiting(usage, count, order)
  usage.waiting = usage.waiting + count
  if not usage.order or order < usage.order then usage.order = order end
end

-- Counts the jobs at the front of `Key.fifo` and `Key.ready`. Returns whether jobs with a key may lie beyond.
local function count_unparked()
  local fifo_entries = redis.call('LRANGE', Key.fifo, 0, WINDOW - 1)
  local ready_members = redis.call('ZRANGE', Key.ready, 0, WINDOW - 1, 'WITHSCORES')
  local ids, orders, default_rank = {}, {}, priority_rank(0)
  for _, entry in ipairs(fifo_entries) do
    if Entry.has_job(entry) then
      ids[#ids + 1], orders[#orders + 1] = Entry.id(entry), default_rank .. entry
    end
  end
  for index = 1, #ready_members, 2 do
    local entry, score = ready_members[index], tonumber(ready_members[index + 1])
    ids[#ids + 1], orders[#orders + 1] = Entry.id(entry), priority_rank(score) .. entry
  end
  for index, key in ipairs(batch_read('HMGET', Key.concurrency_keys, ids)) do
    if key then add_waiting(usage_for_key(key), 1, orders[index]) end
  end
  local entry_after_window = redis.call('LINDEX', Key.fifo, WINDOW)
  if redis.call('ZCARD', Key.ready) > WINDOW then return true end
  return entry_after_window and (not policy.is_fair or has_unindexed_backlog(policy, entry_after_window))
end

-- Counts the first jobs that are parked under a type alone. Only their definitions have their keys, so this is bounded
-- by count and size. Returns the set of labels whose jobs were all counted.
local function count_parked_by_type()
  local counted, range_start, definitions_left, bytes = {}, '-', DEFINITIONS_MAX, 0
  for _ = 1, GROUPS_MAX do
    local first = redis.call('ZRANGEBYLEX', Key.parked, range_start, '+', 'LIMIT', 0, 1)[1]
    if not first then break end
    local group, digest = parked_under(first), Parked.digest(first)
    range_start = '(' .. digest .. SortsAfter.HEX
    if is_label(group) and not string.find(group, TypeLabel.KEY_SEPARATOR, 1, true) then
      local members =
        redis.call('ZRANGEBYLEX', Key.parked, '[' .. digest, range_start, 'LIMIT', 0, definitions_left + 1)
      for _, member in ipairs(members) do
        if definitions_left == 0 or bytes >= BYTES_MAX then return counted end
        local definition = redis.call('HGET', Key.definitions, Parked.id(member)) or ''
        local key = parse_concurrency_key(definition)
        definitions_left, bytes = definitions_left - 1, bytes + #definition
        if key then add_waiting(usage_for_key(key), 1, Parked.order(member)) end
      end
      counted[group] = true
    end
  end
  return counted
end
local counted_labels = count_parked_by_type()

-- Adds the next keys among the groups of `Key.parked` whose digests start with `prefix`. Returns whether it met jobs
-- that are parked under a type alone and were not counted.
local function add_parked(prefix)
  local range_start = cursor == '' and '[' .. prefix or '(' .. prefix .. cursor .. SortsAfter.HEX
  local count, has_unknown = 0, false
  while count <= limit do
    local member = redis.call('ZRANGEBYLEX', Key.parked, range_start, '(' .. prefix .. SortsAfter.HEX, 'LIMIT', 0, 1)[1]
    if not member then break end
    local group = parked_under(member)
    local key = is_label(group) and TypeLabel.key(group)
    has_unknown = has_unknown or (is_label(group) and not key and not counted_labels[group])
    if prefix == '' then key = not is_label(group) and group end
    if key and key ~= '' then
      usage_for_key(key)
      count = count + 1
    end
    range_start = '(' .. string.sub(member, 1, #prefix + Digest.SHORT_LENGTH) .. SortsAfter.HEX
  end
  return has_unknown
end

-- Returns the number of members of `Key.parked` that sort before `bound`. This is a binary search, because ACLs written
-- for earlier releases allow no command that returns a rank.
local function count_before(bound)
  local low, high = 0, redis.call('ZCARD', Key.parked)
  while low < high do
    local middle = math.floor((low + high) / 2)
    if string.sub(redis.call('ZRANGE', Key.parked, middle, middle)[1], 1, Digest.LENGTH + 1) < bound then
      low = middle + 1
    else
      high = middle
    end
  end
  return low
end

local function count_parked(usage, digest)
  local members = redis.call(
    'ZRANGEBYLEX', Key.parked, '[' .. digest, '(' .. digest .. SortsAfter.DIGITS, 'LIMIT', 0, DIRECT_COUNT_MAX
  )
  if #members == 0 then return end
  local count = #members
  if count >= DIRECT_COUNT_MAX then count = count_before(digest .. SortsAfter.HEX) - count_before(digest) end
  add_waiting(usage, count, Parked.order(members[1]))
end

-- Returns the key's row. A value that does not apply is empty.
local function report(usage, tenant)
  count_parked(usage, usage.digest)
  for _, label in ipairs(labels) do
    count_parked(usage, label.prefix .. usage.short_digest)
  end
  local blocker, unblocks_at = '', nil
  if tenant.paused_until then
    blocker, unblocks_at = BlockerCode.PAUSED, tenant.paused_until
  elseif tenant.max and usage.running >= tenant.max then
    blocker = BlockerCode.MAX_IN_FLIGHT
  elseif blocked_until(tenant) then
    blocker, unblocks_at = BlockerCode.RATE, blocked_until(tenant)
  end
  return {
    usage.key,
    math.min(usage.waiting, tonumber(waiting_max)),
    usage.running,
    Order.run_at(usage.order or ''), -- of its next job
    blocker,
    unblocks_at and unblocks_at < Time.FOREVER and unblocks_at or '',
    format_override(tenant),
    tenant.paused_until and tenant.paused_since or '',
    tenant.pause_details or '',
  }
end

local is_partial = count_unparked()
local is_listing = #ARGV == args_read
local next_cursor = ''
-- Count the running jobs of each key.
for _, key in
  ipairs(
    batch_read('HMGET', Key.concurrency_keys, redis.call('ZRANGE', Key.leases, 0, redis.call('ZCARD', Key.leases)))
  )
do
  if key then usage_for_key(key).running = usage_for_key(key).running + 1 end
end

local key_names, rows = { unpack(ARGV, args_read + 1) }, {}
if is_listing then
  is_partial = add_parked('') or is_partial
  for _, label in ipairs(labels) do
    add_parked(label.prefix)
  end
  local range_start = cursor == '' and '-' or '(' .. cursor .. SortsAfter.HEX
  for _, member in ipairs(redis.call('ZRANGEBYLEX', Key.key_settings, range_start, '+', 'LIMIT', 0, limit + 1)) do
    usage_for_key(KeyMember.key(member))
  end
  table.sort(candidates, function(a, b)
    return a.short_digest < b.short_digest
  end)
  for index = 1, math.min(#candidates, limit) do
    key_names[index] = candidates[index].key
  end
  if #candidates > limit then next_cursor = candidates[limit].short_digest end
end

local get_tenant, reported = load_keys(policy, key_names), {}
for _, key in ipairs(key_names) do
  local usage, tenant = usage_for_key(key), get_tenant(key)
  reported[key] = reported[key] or report(usage, tenant)
  -- A key whose pause has ended stays in `Key.key_settings` until maintenance removes it.
  if not is_listing or usage.waiting + usage.running > 0 or has_override(tenant) or tenant.paused_until then
    rows[#rows + 1] = reported[key]
  end
end
return { next_cursor, is_partial and 1 or 0, now, rows }
