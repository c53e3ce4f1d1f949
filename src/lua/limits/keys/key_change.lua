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
for offset = 1, #ARGV, 8 do
  names[#names + 1] = ARGV[offset]
end
for _, set in ipairs({ key_order, key_expiry, key_settings }) do
  redis.call('ZCARD', set)
end
local has_parked = redis.call('ZCARD', parked) > 0
check_permissions(meta, MOVE_COMMANDS)

local function rate_text(rate)
  return rate and string.format('%.0f %.0f %.0f', rate.limit, rate.per, rate.burst)
end

local function change_rate(tenant, text)
  local previous_rate = rate_text(tenant.rate)
  local rate_limit, period_ms, burst = string.match(text, '^(%d+) (%d+) (%d+)$')
  tenant.rate_override = rate_limit and parse_rate(rate_limit, period_ms, burst)
  tenant.rate = tenant.rate_override or policy.rate or nil
  if rate_text(tenant.rate) ~= previous_rate then tenant.debt = 0 end
end

local function pause(tenant, note, for_ms, only_if_longer)
  local ends_at = math.min(now + (tonumber(for_ms) or FOREVER), FOREVER)
  -- @guard redis-key-pause-is-not-shortened
  if only_if_longer == '1' and ends_at <= (tenant.paused_until or 0) then return end
  -- A key that is already paused keeps the start of its pause.
  if not (tenant.paused_until and tenant.paused_since) then tenant.paused_since = now_text end
  tenant.paused_until = ends_at > now and ends_at or nil
  tenant.note = note
end

local get_tenant, changed = load_keys(policy, names), {}
for offset = 1, #ARGV, 8 do
  local key, max, rate, weight, is_paused, note, for_ms, only_if_longer = unpack(ARGV, offset, offset + 7)
  local tenant = get_tenant(key)
  if not tenant.digest then
    changed[#changed + 1], tenant.digest = tenant, redis.sha1hex(key)
  end
  if max ~= '-' then tenant.max_override = tonumber(max) end
  if rate ~= '-' then change_rate(tenant, rate) end
  if weight ~= '-' and tonumber(weight) ~= tenant.weight then
    tenant.weight, tenant.turn_starts = tonumber(weight), nil
  end
  if is_paused == '1' then
    pause(tenant, note, for_ms, only_if_longer)
  elseif is_paused == '0' then
    tenant.paused_until = nil
  end
end

-- A blocked key gets its member even if it has no jobs, so that an enqueue does not add it to the rotation.
local settings_members, blocked_members, unblocked = {}, {}, {}
for _, tenant in ipairs(changed) do
  local member, blocked_at = tenant.digest .. tenant.key, blocked_until(tenant)
  if has_override(tenant) or tenant.paused_until then add(settings_members, '0', member) end
  if blocked_at then
    add(blocked_members, time_score(policy, blocked_at), member)
  elseif tonumber(redis.call('ZSCORE', key_order, member) or 0) >= BLOCKED then
    unblocked[#unblocked + 1] = tenant
  end
end
save_keys(policy, changed)
write('ZADD', key_settings, settings_members)
unlist_keys(changed)
write('ZADD', key_order, blocked_members)
reorder_keys(policy, unblocked)
-- Enter keyed mode (see key_policy.lua). `unindexed` says that jobs which are already parked must still be indexed.
if policy.has_state and not policy.is_keyed then
  redis.call('HSET', meta, 'limits', policy.limits_text .. ' k')
  if has_parked then redis.call('HSET', meta, 'unindexed', '') end
end
leave_keyed_mode(policy)
return 1
