--@include limits/token_bucket
--@include limits/keys/key_policy
-- The state of one concurrency key in `key_state`, with an empty field for each value that is not set:
--   <max in flight> <rate limit> <per ms> <burst> <weight>   the override
--   <jobs started in the current turn>
--   <debt> <time> <epoch>                                    the token bucket
--   <paused since> <paused until> <note>
-- A bucket under the queue's rate limit is valid only in the epoch in which it was written. Changing that limit starts
-- a new epoch, which refills every bucket without touching it. A malformed record is treated as absent.
local KEY_RECORD = '^(%d*) (%d*) (%d*) (%d*) (%d*) (%d*) (%d*) (%d*) (%d*) (%d*) (%d*) (.*)$'
local FOREVER = 9999999999999

local function parse_key(policy, key, text)
  local each = { key = key, taken = 0, at = 1, debt = 0 }
  if key == '' then return each end
  each.max, each.rate = policy.per_key, policy.rate or nil
  if not text then return each end
  local max, limit_, per, burst, weight, used, debt, at, epoch, since, ends, note = string.match(text, KEY_RECORD)
  if not max or #text - #note > 160 then return each end
  each.own_max, each.own_rate, each.weight, each.used = tonumber(max), parse_rate(limit_, per, burst), tonumber(weight), tonumber(used)
  each.max, each.rate = each.own_max or each.max, each.own_rate or each.rate
  if each.rate and debt ~= '' and at ~= '' and (each.own_rate or epoch == policy.epoch) then
    each.debt = math.max(0, debt - math.max(0, now - at) * each.rate.limit)
  end
  if (tonumber(ends) or 0) > now then each.paused_since, each.paused_until, each.note = since, math.min(tonumber(ends), FOREVER), note end
  return each
end

-- Reads the records of many keys with one command. Returns a function that parses a key on first use, and afterwards
-- returns the same table.
local function load_keys(policy, names)
  local texts, loaded = {}, {}
  for index, text in ipairs(policy.has_state and read('HMGET', key_state, names) or {}) do texts[names[index]] = text end
  return function(key)
    local each = loaded[key] or parse_key(policy, key, texts[key])
    loaded[key] = each
    return each
  end
end

-- Returns when the key's pause and rate limit next allow a start, or nil if they allow one now.
local function blocked_until(each)
  local wait = each.rate and ms_until_token(each.rate, each.debt) or 0
  if wait == 0 then return each.paused_until end
  return math.min(FOREVER, math.max(now + wait, each.paused_until or 0))
end

local function has_override(each)
  return each.own_max or each.own_rate or each.weight
end

-- Returns the record without its bucket, turn and pause.
local function format_override(each)
  local rate = each.own_rate
  return (each.own_max and string.format('%.0f ', each.own_max) or ' ')
    .. (rate and string.format('%.0f %.0f %.0f ', rate.limit, rate.per, rate.burst) or '   ')
    .. (each.weight and string.format('%.0f', each.weight) or '')
end
