-- Reads the queue's settings for concurrency keys.
--
-- A queue is in keyed mode while it is fair, has a rate limit per key or has key state, and afterwards until
-- `Key.parked`, where claims set runnable jobs aside, is empty. `Meta.LIMITS` then has a suffix that releases without
-- key limits reject, so they cannot start a job that a key's limit forbids.

-- Returns nil unless all three values are valid.
local function parse_rate(rate_limit, period_ms, burst)
  rate_limit, period_ms, burst = tonumber(rate_limit), tonumber(period_ms), tonumber(burst)
  if not (rate_limit and period_ms and burst) then return nil end
  local has_zero, is_too_large = rate_limit * period_ms * burst == 0, rate_limit + period_ms + burst > 1e16
  if has_zero or is_too_large then return nil end
  return { limit = rate_limit, period_ms = period_ms, burst = burst }
end

-- Reads the settings that apply to all keys, and checks the type of `Key.key_state`.
local function read_key_policy()
  local stored_limits, fair_since, key_rate, key_epoch, labels, index_cursor = unpack(redis.call(
    'HMGET', Key.meta, Meta.LIMITS, Meta.FAIR_SINCE, Meta.KEY_RATE, Meta.KEY_EPOCH, Meta.TYPE_LABELS,
    Meta.INDEX_CURSOR
  ))
  local limits_text = stored_limits or Limits.NONE
  local per_key, mode = Limits.per_key_and_suffix(limits_text)
  local rate_limit, period_ms, burst = string.match(key_rate or '', '^(%d+) (%d+) (%d+)$')
  local rate = rate_limit and parse_rate(rate_limit, period_ms, burst)
  if not per_key or (key_rate and not rate) then
    error({ err = 'HOLDFAST_DAMAGED the limits of the queue are malformed' })
  end
  return {
    limits_text = limits_text,
    is_keyed = mode == Limits.KEYED_SUFFIX,
    per_key = tonumber(per_key), -- the most running jobs per key
    is_fair = fair_since, -- false, or the last sequence before the queue became fair
    rate = rate,
    epoch = Counter.up_to_9_digits(key_epoch or '') or '0', -- how often the rate limit per key has changed
    labels = labels or '', -- the job types that were set aside for lack of a handler (key_labels.lua)
    index_cursor = index_cursor, -- set while `Key.key_order` does not cover all of `Key.parked` yet
    has_state = redis.call('HLEN', Key.key_state) > 0,
  }
end

-- Returns whether `Key.fifo` still has jobs from before the queue became fair.
local function has_unindexed_backlog(policy, first_entry)
  return (tonumber(Entry.sequence(first_entry or '')) or math.huge) <= (tonumber(policy.is_fair) or 0)
end
