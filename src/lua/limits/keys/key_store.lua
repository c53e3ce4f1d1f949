--@include limits/keys/key_order
--@include limits/keys/key_state
-- Writes the state of keys, and their members in `key_order`.
--
-- Times in `key_order` and `key_expiry` are offset by the epoch. After the queue's rate limit per key has changed,
-- every earlier time is therefore outside the current band, and counts as due.
local EPOCHS = 500

local function time_score(policy, blocked_at)
  return BLOCKED + (policy.epoch % EPOCHS) * (FOREVER + 1) + blocked_at
end

-- Returns up to `max_count` members with a score from `lowest` on whose time has come.
local function due_members(policy, set, lowest, max_count)
  local present, next_epoch = time_score(policy, now), time_score(policy, FOREVER + 1)
  local due = redis.call('ZRANGEBYSCORE', set, lowest, present, 'LIMIT', 0, max_count)
  if #due > 0 or policy.epoch == '0' then return due end
  return redis.call('ZRANGEBYSCORE', set, next_epoch, '+inf', 'LIMIT', 0, max_count)
end

-- Stores the keys. State without an override expires when its pause has ended and its bucket is full.
local function save_keys(policy, tenants)
  local records, expiries, idle, permanent = {}, {}, {}, {}
  for _, tenant in ipairs(tenants) do
    local refill_ms = tenant.debt > 0 and tenant.rate and math.ceil(tenant.debt / tenant.rate.limit) or 0
    local expires_at = has_override(tenant) and FOREVER or math.max(tenant.paused_until or 0, now + refill_ms)
    if expires_at <= now then
      idle[#idle + 1] = tenant.key
    else
      -- key_state.lua describes the record. An absent bucket or pause is three empty fields.
      local bucket_text, pause_text = '  ', '  '
      if refill_ms > 0 then bucket_text = string.format('%.0f ', tenant.debt) .. now_text .. ' ' .. policy.epoch end
      if tenant.paused_until then
        pause_text = tenant.paused_since .. string.format(' %.0f ', tenant.paused_until) .. tenant.note
      end
      local turn_text = tenant.turn_starts or ''
      add(records, tenant.key, format_override(tenant) .. ' ' .. turn_text .. ' ' .. bucket_text .. ' ' .. pause_text)
    end
    if expires_at > now and expires_at < FOREVER then
      add(expiries, time_score(policy, expires_at), tenant.key)
    else
      permanent[#permanent + 1] = tenant.key
    end
  end
  write('HSET', key_state, records)
  write('HDEL', key_state, idle)
  write('ZADD', key_expiry, expiries)
  write('ZREM', key_expiry, permanent)
  policy.has_state = policy.has_state or #records > 0
end

local function first_parked(digest)
  return redis.call('ZRANGEBYLEX', parked, '[' .. digest, '(' .. digest .. ':', 'LIMIT', '0', '1')[1]
end

-- Gives each key the member in `key_order` that its first parked job and its state call for. In a fair queue, a key
-- that can start a job goes to the end of the rotation.
local function reorder_keys(policy, tenants)
  local old_members, scored_members, rotation_members = {}, {}, {}
  for index, tenant in ipairs(tenants) do
    local digest = tenant.digest or redis.sha1hex(tenant.key)
    local first_member, blocked_at = first_parked(digest), blocked_until(tenant)
    old_members[index] = digest .. tenant.key
    if first_member and blocked_at then
      add(scored_members, time_score(policy, blocked_at), old_members[index])
    elseif first_member and policy.is_fair then
      rotation_members[#rotation_members + 1] = old_members[index]
    elseif first_member then
      add(scored_members, HEAD, string.sub(first_member, 41, 77) .. tenant.key)
    end
  end
  write('ZREM', key_order, old_members)
  write('ZADD', key_order, scored_members)
  join_rotation(rotation_members)
end

local function reorder_keys_by_name(policy, names)
  local get_tenant, tenants = load_keys(policy, names), {}
  for index, key in ipairs(names) do
    tenants[index] = get_tenant(key)
  end
  reorder_keys(policy, tenants)
end

-- Ends keyed mode if nothing needs it any more. Returns true if outdated members must be removed first.
local function leave_keyed_mode(policy)
  if not policy.is_keyed or policy.is_fair or policy.rate or redis.call('EXISTS', key_state, parked) > 0 then
    return false
  end
  redis.call('ZREMRANGEBYRANK', key_order, 0, CHUNK - 1)
  if redis.call('EXISTS', key_order) == 1 then return true end
  redis.call('HDEL', meta, 'key_epoch', 'labels', 'unindexed')
  local limits_text = string.sub(policy.limits_text, 1, -3)
  if limits_text ~= '    ' then
    redis.call('HSET', meta, 'limits', limits_text)
  else
    redis.call('HDEL', meta, 'limits', 'starts', 'parked_after')
    if redis.call('HEXISTS', meta, 'gate') == 0 then
      redis.call('HDEL', meta, 'held_I', 'held_R', 'held_K', 'held_E')
    end
  end
  return false
end
