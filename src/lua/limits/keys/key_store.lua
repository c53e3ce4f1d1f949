--@include limits/keys/key_order
--@include limits/keys/key_state
-- Writes the state of keys, and their members in `key_order`.
--
-- Times in `key_order` and `key_expiry` are offset by the epoch. After the queue's rate limit per key has changed,
-- every earlier time is therefore outside the current band, and counts as due.
local EPOCHS = 500

local function time_score(policy, at)
  return BLOCKED + (policy.epoch % EPOCHS) * (FOREVER + 1) + at
end

-- Returns up to `most` members with a score from `lowest` on whose time has come.
local function due_members(policy, set, lowest, most)
  local present, next_epoch = time_score(policy, now), time_score(policy, FOREVER + 1)
  local due = redis.call('ZRANGEBYSCORE', set, lowest, present, 'LIMIT', 0, most)
  if #due > 0 or policy.epoch == '0' then return due end
  return redis.call('ZRANGEBYSCORE', set, next_epoch, '+inf', 'LIMIT', 0, most)
end

-- Stores the keys. State without an override expires when its pause has ended and its bucket is full.
local function save_keys(policy, list)
  local records, expiries, idle, permanent = {}, {}, {}, {}
  for _, each in ipairs(list) do
    local refill = each.debt > 0 and each.rate and math.ceil(each.debt / each.rate.limit) or 0
    local expires = has_override(each) and FOREVER or math.max(each.paused_until or 0, now + refill)
    if expires <= now then
      idle[#idle + 1] = each.key
    else
      add(records, each.key, format_override(each) .. ' ' .. (each.used or '') .. ' '
        .. (refill > 0 and string.format('%.0f ', each.debt) .. now_text .. ' ' .. policy.epoch or '  ') .. ' '
        .. (each.paused_until and each.paused_since .. string.format(' %.0f ', each.paused_until) .. each.note or '  '))
    end
    if expires > now and expires < FOREVER then add(expiries, time_score(policy, expires), each.key) else permanent[#permanent + 1] = each.key end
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
local function reorder_keys(policy, list)
  local gone, scored, joining = {}, {}, {}
  for index, each in ipairs(list) do
    local digest = each.digest or redis.sha1hex(each.key)
    local first, at = first_parked(digest), blocked_until(each)
    gone[index] = digest .. each.key
    if first and at then add(scored, time_score(policy, at), gone[index])
    elseif first and policy.is_fair then joining[#joining + 1] = gone[index]
    elseif first then add(scored, HEAD, string.sub(first, 41, 77) .. each.key) end
  end
  write('ZREM', key_order, gone)
  write('ZADD', key_order, scored)
  join_rotation(joining)
end

local function reorder_named(policy, names)
  local key_named, list = load_keys(policy, names), {}
  for index, key in ipairs(names) do list[index] = key_named(key) end
  reorder_keys(policy, list)
end

-- Ends keyed mode if nothing needs it any more. Returns true if outdated members must be removed first.
local function leave_keyed_mode(policy)
  if not policy.is_keyed or policy.is_fair or policy.rate or redis.call('EXISTS', key_state, parked) > 0 then return false end
  redis.call('ZREMRANGEBYRANK', key_order, 0, CHUNK - 1)
  if redis.call('EXISTS', key_order) == 1 then return true end
  redis.call('HDEL', meta, 'key_epoch', 'labels', 'unindexed')
  local limits_text = string.sub(policy.limits_text, 1, -3)
  if limits_text ~= '    ' then
    redis.call('HSET', meta, 'limits', limits_text)
  else
    redis.call('HDEL', meta, 'limits', 'starts', 'parked_after')
    if redis.call('HEXISTS', meta, 'gate') == 0 then redis.call('HDEL', meta, 'held_I', 'held_R', 'held_K', 'held_E') end
  end
  return false
end
