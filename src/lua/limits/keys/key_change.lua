-- Changes the overrides and pauses of concurrency keys. For each setting, `Flag.UNCHANGED` keeps it and an empty string
-- removes it. A tenant is the parsed state of one key (see key_state.lua).
--
--! keys: meta parked key_order key_state key_expiry key_settings
--! args per change:
--!   key             the concurrency key
--!   max             the most running jobs
--!   rate            `<limit> <period ms> <burst>`
--!   weight          the jobs per turn in a fair queue
--!   is_paused       a `Flag`
--!   pause_details   who paused the key and why
--!   pause_ms        the duration of the pause. Empty means until resumed
--!   only_if_longer  a `Flag`: whether to keep an existing pause that ends later
--! returns: 1
--! flags: allow-oom
--@include lib/now lib/batch lib/permissions limits/keys/key_store limits/keys/unlist_keys

local policy, key_names = read_key_policy(), {}
for offset = 1, #ARGV, 8 do -- 8 arguments per change
  key_names[#key_names + 1] = ARGV[offset]
end
for _, set in ipairs({ Key.key_order, Key.key_expiry, Key.key_settings }) do
  AssertType.sorted_set(set)
end
local has_parked = redis.call('ZCARD', Key.parked) > 0
check_permissions(Key.meta, MOVE_COMMANDS)

local function rate_text(rate)
  return rate and string.format('%.0f %.0f %.0f', rate.limit, rate.period_ms, rate.burst)
end

-- A different rate starts with a full bucket.
local function change_rate(tenant, text)
  local previous_rate = rate_text(tenant.rate)
  local rate_limit, period_ms, burst = string.match(text, '^(%d+) (%d+) (%d+)$')
  tenant.rate_override = rate_limit and parse_rate(rate_limit, period_ms, burst)
  tenant.rate = tenant.rate_override or policy.rate or nil
  if rate_text(tenant.rate) ~= previous_rate then tenant.debt = 0 end
end

local function pause(tenant, pause_details, pause_ms, only_if_longer)
  local ends_at = math.min(now + (tonumber(pause_ms) or Time.FOREVER), Time.FOREVER)
  -- @guard redis-key-pause-is-not-shortened
  if only_if_longer == Flag.ON and ends_at <= (tenant.paused_until or 0) then return end
  -- A key that is already paused keeps the start of its pause.
  if not (tenant.paused_until and tenant.paused_since) then tenant.paused_since = now_text end
  tenant.paused_until = ends_at > now and ends_at or nil
  tenant.pause_details = pause_details
end

local get_tenant, changed = load_keys(policy, key_names), {}
for offset = 1, #ARGV, 8 do
  local key, max, rate, weight, is_paused, pause_details, pause_ms, only_if_longer = unpack(ARGV, offset, offset + 7)
  local tenant = get_tenant(key)
  if not tenant.digest then
    changed[#changed + 1], tenant.digest = tenant, redis.sha1hex(key)
  end
  if max ~= Flag.UNCHANGED then tenant.max_override = tonumber(max) end
  if rate ~= Flag.UNCHANGED then change_rate(tenant, rate) end
  if weight ~= Flag.UNCHANGED and tonumber(weight) ~= tenant.weight then
    tenant.weight, tenant.turn_starts = tonumber(weight), nil
  end
  if is_paused == Flag.ON then
    pause(tenant, pause_details, pause_ms, only_if_longer)
  elseif is_paused == Flag.OFF then
    tenant.paused_until = nil
  end
end

-- A key that is paused or out of tokens is scored in `Key.key_order` by when it unblocks. This applies even if it has
-- no jobs, so that an enqueue does not give it a turn.
local settings_members, blocked_members, unblocked = {}, {}, {}
for _, tenant in ipairs(changed) do
  local member, unblocks_at = tenant.digest .. tenant.key, blocked_until(tenant)
  if has_override(tenant) or tenant.paused_until then add_pair(settings_members, '0', member) end
  if unblocks_at then
    add_pair(blocked_members, time_score(policy, unblocks_at), member)
  elseif tonumber(redis.call('ZSCORE', Key.key_order, member) or 0) >= KeyOrder.BLOCKED then
    unblocked[#unblocked + 1] = tenant
  end
end
save_keys(policy, changed)
batch_write('ZADD', Key.key_settings, settings_members)
unlist_keys(changed)
batch_write('ZADD', Key.key_order, blocked_members)
reorder_keys(policy, unblocked)

-- A queue with key state must be in keyed mode, in which claims find jobs through `Key.key_order`. An empty cursor
-- starts the indexing of the jobs that earlier claims set aside in `Key.parked`.
if policy.has_state and not policy.is_keyed then
  redis.call('HSET', Key.meta, Meta.LIMITS, policy.limits_text .. Limits.KEYED_SUFFIX)
  if has_parked then redis.call('HSET', Key.meta, Meta.INDEX_CURSOR, '') end
end
leave_keyed_mode(policy)
return 1
