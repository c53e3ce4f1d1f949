-- Changes the pauses of concurrency keys, and their overrides of the queue's settings for keys (the `policy`). For each
-- setting, `Flag.UNCHANGED` keeps it and an empty string removes it. A `state` has one key's values (key_state.lua).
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
--!   may_shorten     a `Flag`: whether to replace an existing pause that ends later
--! returns: 1
--! flags: allow-oom

local clock = require('lib/clock')
local permissions = require('lib/permissions')
local key_policy = require('limits/keys/key_policy')
local key_state = require('limits/keys/key_state')
local key_store = require('limits/keys/key_store')

local ARGS_PER_CHANGE = 8

-- A different rate starts with a full token bucket.
local function change_rate(policy, state, text)
  local previous_rate = key_state.format_rate(state.rate)
  state.rate_override = key_policy.parse_rate(text)
  state.rate = state.rate_override or policy.rate
  if key_state.format_rate(state.rate) ~= previous_rate then state.debt = 0 end
end

local function pause(state, pause_details, pause_ms, may_shorten)
  local ends_at = math.min(clock.now + (tonumber(pause_ms) or Time.FOREVER), Time.FOREVER)
  -- @guard redis-key-pause-is-not-shortened
  if may_shorten ~= Flag.ON and ends_at < (state.paused_until or 0) then return end
  -- A key that is already paused keeps the start of its pause, unless the clock has been corrected since.
  local since = state.paused_until and tonumber(state.paused_since or '')
  if not since or since > clock.now + Time.TOLERANCE_MS then state.paused_since = clock.now_text end
  state.paused_until = ends_at > clock.now and ends_at or nil
  state.pause_details = pause_details
end

-- Applies the changes in memory, and returns the state of each distinct key.
local function apply_changes(policy)
  local get_state, changed = key_state.load_keys(policy, {}), {}
  for first_arg = 1, #ARGV, ARGS_PER_CHANGE do
    local key, max, rate, weight, is_paused, pause_details, pause_ms, may_shorten =
      unpack(ARGV, first_arg, first_arg + ARGS_PER_CHANGE - 1)
    local state = get_state(key)
    if not state.is_changed then table.insert(changed, state) end
    state.is_changed = true
    if max ~= Flag.UNCHANGED then state.max_override = tonumber(max) end
    if rate ~= Flag.UNCHANGED then change_rate(policy, state, rate) end
    if weight ~= Flag.UNCHANGED and tonumber(weight) ~= state.weight then
      state.weight, state.turn_starts = tonumber(weight), nil
    end
    if is_paused == Flag.ON then pause(state, pause_details, pause_ms, may_shorten) end
    if is_paused == Flag.OFF then state.paused_until = nil end
  end
  return changed
end

-- Updates the key in `Key.key_settings`, which listings read, and in `Key.key_order`, which claims read. A key that its
-- pause or rate limit blocks is scored by when it unblocks, even without jobs, so that an enqueue gives it no turn.
local function index_key(policy, state)
  local member, unblocks_at = redis.sha1hex(state.key) .. state.key, key_state.blocked_until(state)
  if key_state.has_override(state) or state.paused_until then
    redis.call('ZADD', Key.key_settings, Score.LEXICAL, member)
  else
    redis.call('ZREM', Key.key_settings, member)
  end
  if unblocks_at then
    redis.call('ZADD', Key.key_order, key_store.time_score(policy, unblocks_at), member)
  elseif tonumber(redis.call('ZSCORE', Key.key_order, member) or 0) >= KeyOrder.BLOCKED then
    -- The key was blocked before this change, so make its jobs claimable again.
    key_store.reorder_keys(policy, { state })
  end
end

local policy = key_policy.read()
for _, set in ipairs({ Key.parked, Key.key_order, Key.key_expiry, Key.key_settings }) do
  AssertType.sorted_set(set)
end
permissions.check(Key.meta, permissions.MOVE_COMMANDS)

local changed = apply_changes(policy)
key_store.save_keys(policy, changed)
for _, state in ipairs(changed) do
  index_key(policy, state)
end
if policy.has_state and not policy.is_keyed then
  -- Older Holdfast versions would ignore overrides and pauses. They reject this suffix, which stops their claims.
  redis.call('HSET', Key.meta, Meta.LIMITS, (policy.limits_text or Limits.NONE) .. Limits.KEYED_SUFFIX)
  -- They also set jobs aside in `Key.parked` without updating `Key.key_order`. An empty cursor starts its rebuild.
  if redis.call('EXISTS', Key.parked) == 1 then redis.call('HSET', Key.meta, Meta.INDEX_CURSOR, '') end
end
-- If the last override or pause is gone, this may remove the suffix again.
key_store.drop_unused_state(policy)
return 1
