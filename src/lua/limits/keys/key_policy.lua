-- A queue is in keyed mode while it is fair, has a rate limit per key or has key state, and afterwards until no job is
-- parked. `limits` in `meta` then ends in ` k`. Releases without key limits reject that value, so they cannot start a
-- job that a key's limit forbids.
local function parse_rate(rate_limit, period_ms, burst)
  rate_limit, period_ms, burst = tonumber(rate_limit), tonumber(period_ms), tonumber(burst)
  if not (rate_limit and period_ms and burst) then return nil end
  local has_zero, is_too_large = rate_limit * period_ms * burst == 0, rate_limit + period_ms + burst > 1e16
  if has_zero or is_too_large then return nil end
  return { limit = rate_limit, per = period_ms, burst = burst }
end

-- Reads the settings that apply to all keys, and checks the type of `key_state`.
local function read_key_policy()
  local stored_limits, fair, key_rate, key_epoch, labels, unindexed =
    unpack(redis.call('HMGET', meta, 'limits', 'fair', 'key_rate', 'key_epoch', 'labels', 'unindexed'))
  -- `limits` has five fields that may be empty (see read_limits.lua).
  local limits_text = stored_limits or '    '
  local per_key, mode = string.match(limits_text, '^%d* %d* %d* %d* (%d*)( ?k?)$')
  local rate_limit, period_ms, burst = string.match(key_rate or '', '^(%d+) (%d+) (%d+)$')
  local rate = rate_limit and parse_rate(rate_limit, period_ms, burst)
  if not per_key or (key_rate and not rate) then
    error({ err = 'HOLDFAST_DAMAGED the limits of the queue are malformed' })
  end
  return {
    limits_text = limits_text,
    is_keyed = mode == ' k',
    per_key = tonumber(per_key),
    is_fair = fair,
    rate = rate,
    epoch = string.match(key_epoch or '', '^%d%d?%d?%d?%d?%d?%d?%d?%d?$') or '0',
    labels = labels or '',
    unindexed = unindexed,
    has_state = redis.call('HLEN', key_state) > 0,
  }
end

-- Returns whether `fifo` still has jobs from before the queue became fair. `fair` is the last sequence at that time.
local function has_unindexed_backlog(policy, first_entry)
  return (tonumber(string.sub(first_entry or '', 14, 27)) or math.huge) <= (tonumber(policy.is_fair) or 0)
end
