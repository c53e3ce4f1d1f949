--! keys: meta parked key_order key_state key_expiry key_settings
--! args: ...8
--! flags: allow-oom
--! returns: 1
-- Changes the overrides and pauses of concurrency keys. Each change has eight arguments: the key, max in flight, rate,
-- weight, paused, and the three that describe a pause. They have the same form as in queue_policy.
--@include lib/now
--@include lib/batch
--@include lib/permissions
--@include limits/keys/key_store
--@include limits/keys/unlist_keys
local policy, names = read_key_policy(), {}
for at = 1, #ARGV, 8 do names[#names + 1] = ARGV[at] end
for _, set in ipairs({ key_order, key_expiry, key_settings }) do redis.call('ZCARD', set) end
local has_parked = redis.call('ZCARD', parked) > 0
check_permissions(meta, MOVE_COMMANDS)

local function rate_text(rate)
  return rate and string.format('%.0f %.0f %.0f', rate.limit, rate.per, rate.burst)
end

local function change_rate(each, text)
  local before, limit_, per, burst = rate_text(each.rate), string.match(text, '^(%d+) (%d+) (%d+)$')
  each.own_rate = limit_ and parse_rate(limit_, per, burst)
  each.rate = each.own_rate or policy.rate or nil
  if rate_text(each.rate) ~= before then each.debt = 0 end
end

local function pause(each, note, for_ms, only_if_longer)
  local ends = math.min(now + (tonumber(for_ms) or FOREVER), FOREVER)
  -- @guard redis-key-pause-is-not-shortened
  if only_if_longer == '1' and ends <= (each.paused_until or 0) then return end
  each.paused_since, each.paused_until, each.note = each.paused_until and each.paused_since or now_text, ends > now and ends or nil, note
end

local key_named, changed = load_keys(policy, names), {}
for at = 1, #ARGV, 8 do
  local key, max, rate, weight, is_paused, note, for_ms, only_if_longer = unpack(ARGV, at, at + 7)
  local each = key_named(key)
  if not each.digest then changed[#changed + 1], each.digest = each, redis.sha1hex(key) end
  if max ~= '-' then each.own_max = tonumber(max) end
  if rate ~= '-' then change_rate(each, rate) end
  if weight ~= '-' and tonumber(weight) ~= each.weight then each.weight, each.used = tonumber(weight), nil end
  if is_paused == '1' then pause(each, note, for_ms, only_if_longer) elseif is_paused == '0' then each.paused_until = nil end
end

-- A blocked key gets its member even if it has no jobs, so that an enqueue does not add it to the rotation.
local listed, blocked, unblocked = {}, {}, {}
for _, each in ipairs(changed) do
  local member, at = each.digest .. each.key, blocked_until(each)
  if has_override(each) or each.paused_until then add(listed, '0', member) end
  if at then add(blocked, time_score(policy, at), member)
  elseif tonumber(redis.call('ZSCORE', key_order, member) or 0) >= BLOCKED then unblocked[#unblocked + 1] = each end
end
save_keys(policy, changed)
write('ZADD', key_settings, listed)
unlist_keys(changed)
write('ZADD', key_order, blocked)
reorder_keys(policy, unblocked)
if policy.has_state and not policy.is_keyed then
  redis.call('HSET', meta, 'limits', policy.limits_text .. ' k')
  if has_parked then redis.call('HSET', meta, 'unindexed', '') end
end
leave_keyed_mode(policy)
return 1
