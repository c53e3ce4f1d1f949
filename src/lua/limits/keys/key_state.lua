-- Reads the state of concurrency keys. The parsed state of one key is called a tenant.
--
-- A token bucket's debt is its used tokens, multiplied by the period in milliseconds.
--@include limits/token_bucket limits/keys/key_policy

-- A record in `Key.key_state` has an empty field for each value that is not set:
--   <max in flight> <rate limit> <period ms> <burst> <weight>   the override
--   <jobs started in the current turn>
--   <debt> <time> <epoch>                                       the token bucket
--   <paused since> <paused until> <who paused the key and why>
-- A bucket under the queue's rate limit is valid only in the epoch in which it was written. Changing that limit starts
-- a new epoch, which refills every bucket without touching it. A malformed record is treated as absent.
local KEY_RECORD = '^(%d*) (%d*) (%d*) (%d*) (%d*) (%d*) (%d*) (%d*) (%d*) (%d*) (%d*) (.*)$'

-- Returns the limits that apply to a key, its bucket and its pause. `taken` and `next_index` track the current claim.
local function parse_key(policy, key, record)
  local tenant = { key = key, taken = 0, next_index = 1, debt = 0 }
  if key == '' then return tenant end
  tenant.max, tenant.rate = policy.per_key, policy.rate or nil
  if not record then return tenant end
  local max, limit, period_ms, burst, weight, turn_starts, debt, debt_time, epoch, paused_since, paused_until, details =
    string.match(record, KEY_RECORD)
  -- The length check rejects numbers that are too long for Redis.
  if not max or #record - #details > 160 then return tenant end
  tenant.max_override, tenant.rate_override = tonumber(max), parse_rate(limit, period_ms, burst)
  tenant.weight, tenant.turn_starts = tonumber(weight), tonumber(turn_starts)
  tenant.max, tenant.rate = tenant.max_override or tenant.max, tenant.rate_override or tenant.rate
  if tenant.rate and debt ~= '' and debt_time ~= '' and (tenant.rate_override or epoch == policy.epoch) then
    tenant.debt = math.max(0, debt - math.max(0, now - debt_time) * tenant.rate.limit)
  end
  if (tonumber(paused_until) or 0) > now then
    tenant.paused_since, tenant.paused_until, tenant.pause_details =
      paused_since, math.min(tonumber(paused_until), Time.FOREVER), details
  end
  return tenant
end

-- Reads the records of many keys with one command. Returns a function that parses a key on first use, and afterwards
-- returns the same table. Also returns the stored records by key.
local function load_keys(policy, key_names)
  local records, loaded = {}, {}
  -- The read is skipped if no key has stored state.
  for index, record in ipairs(policy.has_state and batch_read('HMGET', Key.key_state, key_names) or {}) do
    records[key_names[index]] = record
  end
  local function get_tenant(key)
    local tenant = loaded[key] or parse_key(policy, key, records[key])
    loaded[key] = tenant
    return tenant
  end
  return get_tenant, records
end

-- Returns when the key's pause and rate limit next allow a start, or nil if they allow one now.
local function blocked_until(tenant)
  local wait_ms = tenant.rate and ms_until_token(tenant.rate, tenant.debt) or 0
  if wait_ms == 0 then return tenant.paused_until end
  return math.min(Time.FOREVER, math.max(now + wait_ms, tenant.paused_until or 0))
end

local function has_override(tenant)
  return tenant.max_override or tenant.rate_override or tenant.weight
end

-- Returns the record without its bucket, turn and pause.
local function format_override(tenant)
  local rate = tenant.rate_override
  return (tenant.max_override and string.format('%.0f ', tenant.max_override) or ' ')
    .. (rate and string.format('%.0f %.0f %.0f ', rate.limit, rate.period_ms, rate.burst) or '   ')
    .. (tenant.weight and Format.integer(tenant.weight) or '')
end
