-- Writes the state of concurrency keys (tenants, see key_state.lua), and their members in `Key.key_order`.
--
-- Parked jobs are runnable jobs that wait in `Key.parked`, grouped by the digest (SHA-1) of their concurrency key. A
-- queue enters keyed mode when it is fair, or when its concurrency keys have rate limits, overrides or pauses.
--@include limits/keys/key_order limits/keys/key_state

-- Times in `Key.key_order` and `Key.key_expiry` are offset by the epoch, which counts the changes of the rate limit per
-- key. After a change, every stored time is outside the current epoch's range and counts as due, without being
-- rewritten.
local EPOCHS = 500

local function time_score(policy, unblocks_at)
  return KeyOrder.BLOCKED + (policy.epoch % EPOCHS) * (Time.FOREVER + 1) + unblocks_at
end

-- Returns up to `max_count` members that are due, ignoring scores below `lowest`.
local function due_members(policy, set, lowest, max_count)
  local present, next_epoch = time_score(policy, now), time_score(policy, Time.FOREVER + 1)
  local due = redis.call('ZRANGEBYSCORE', set, lowest, present, 'LIMIT', 0, max_count)
  if #due > 0 or policy.epoch == '0' then return due end
  return redis.call('ZRANGEBYSCORE', set, next_epoch, '+inf', 'LIMIT', 0, max_count)
end

-- Stores the keys. State without an override expires when its pause has ended and its bucket is full.
local function save_keys(policy, tenants)
  local records, expiries, idle, without_expiry = {}, {}, {}, {}
  for _, tenant in ipairs(tenants) do
    local refill_ms = tenant.debt > 0 and tenant.rate and math.ceil(tenant.debt / tenant.rate.limit) or 0
    local expires_at = has_override(tenant) and Time.FOREVER or math.max(tenant.paused_until or 0, now + refill_ms)
    if expires_at <= now then
      idle[#idle + 1] = tenant.key
    else
      -- key_state.lua describes the record. An absent bucket or pause is three empty fields.
      local bucket_text, pause_text = '  ', '  '
      if refill_ms > 0 then bucket_text = string.format('%.0f ', tenant.debt) .. now_text .. ' ' .. policy.epoch end
      if tenant.paused_until then
        pause_text = tenant.paused_since .. string.format(' %.0f ', tenant.paused_until) .. tenant.pause_details
      end
      local turn_text = tenant.turn_starts or ''
      add_pair(
        records, tenant.key, format_override(tenant) .. ' ' .. turn_text .. ' ' .. bucket_text .. ' ' .. pause_text
      )
    end
    if expires_at > now and expires_at < Time.FOREVER then
      add_pair(expiries, time_score(policy, expires_at), tenant.key)
    else
      without_expiry[#without_expiry + 1] = tenant.key
    end
  end
  batch_write('HSET', Key.key_state, records)
  batch_write('HDEL', Key.key_state, idle)
  batch_write('ZADD', Key.key_expiry, expiries)
  batch_write('ZREM', Key.key_expiry, without_expiry)
  policy.has_state = policy.has_state or #records > 0
end

local function first_parked(digest)
  return redis.call('ZRANGEBYLEX', Key.parked, '[' .. digest, '(' .. digest .. SortsAfter.DIGITS, 'LIMIT', '0', '1')[1]
end

-- Gives each key the member in `Key.key_order` that its first parked job and its state call for. In a fair queue, a key
-- that can start a job goes to the end of the rotation.
local function reorder_keys(policy, tenants)
  local old_members, scored_members, rotation_members = {}, {}, {}
  for index, tenant in ipairs(tenants) do
    local digest = tenant.digest or redis.sha1hex(tenant.key)
    local first_member, unblocks_at = first_parked(digest), blocked_until(tenant)
    old_members[index] = digest .. tenant.key
    if first_member and unblocks_at then
      add_pair(scored_members, time_score(policy, unblocks_at), old_members[index])
    elseif first_member and policy.is_fair then
      rotation_members[#rotation_members + 1] = old_members[index]
    elseif first_member then
      add_pair(scored_members, KeyOrder.HEAD, Parked.order_without_id(first_member) .. tenant.key)
    end
  end
  batch_write('ZREM', Key.key_order, old_members)
  batch_write('ZADD', Key.key_order, scored_members)
  join_rotation(rotation_members)
end

local function reorder_keys_by_name(policy, key_names)
  local get_tenant, tenants = load_keys(policy, key_names), {}
  for index, key in ipairs(key_names) do
    tenants[index] = get_tenant(key)
  end
  reorder_keys(policy, tenants)
end

-- Ends keyed mode if nothing needs it any more. Returns true if outdated members must be removed first.
local function leave_keyed_mode(policy)
  if not policy.is_keyed or policy.is_fair or policy.rate or redis.call('EXISTS', Key.key_state, Key.parked) > 0 then
    return false
  end
  redis.call('ZREMRANGEBYRANK', Key.key_order, 0, BATCH_CHUNK - 1)
  if redis.call('EXISTS', Key.key_order) == 1 then return true end
  redis.call('HDEL', Key.meta, Meta.KEY_EPOCH, Meta.TYPE_LABELS, Meta.INDEX_CURSOR)
  local limits_text = Limits.without_keyed_suffix(policy.limits_text)
  if limits_text ~= Limits.NONE then
    redis.call('HSET', Key.meta, Meta.LIMITS, limits_text)
  else
    redis.call('HDEL', Key.meta, Meta.LIMITS, Meta.START_BUCKET, Meta.PARKED_CURSOR)
    if redis.call('HEXISTS', Key.meta, Meta.ENQUEUE_RATE) == 0 then
      redis.call(
        'HDEL', Key.meta, Meta.THROTTLED_IN_FLIGHT, Meta.THROTTLED_RATE, Meta.THROTTLED_KEY, Meta.THROTTLED_ENQUEUE
      )
    end
  end
  return false
end
