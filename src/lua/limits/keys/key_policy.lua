-- Reads a queue's key policy: the settings and the bookkeeping that all its concurrency keys share.

-- Parses `<limit> <period ms> <burst>`. Returns nil if the text is missing or is no valid rate limit.
local function parse_rate(text)
  local limit, period_ms, burst = string.match(text or '', '^(%d+) (%d+) (%d+)$')
  if not limit then return nil end
  -- Lua converts the digits to numbers, whose integers are no longer exact at 1e16.
  local has_zero, is_too_large = limit * period_ms * burst == 0, limit + period_ms + burst > 1e16
  if has_zero or is_too_large then return nil end
  return { limit = tonumber(limit), period_ms = tonumber(period_ms), burst = tonumber(burst) }
end

local function read_key_policy()
  local limits_text, fair_since, rate_text, epoch, labels_text, index_cursor, index_mark = unpack(redis.call(
    'HMGET', Key.meta, Meta.LIMITS, Meta.FAIR_SINCE, Meta.KEY_RATE, Meta.KEY_EPOCH, Meta.TYPE_LABELS,
    Meta.INDEX_CURSOR, Meta.INDEX_MARK
  ))
  local per_key, suffix = Limits.per_key_and_suffix(limits_text or Limits.NONE)
  local rate = parse_rate(rate_text)
  if not per_key or (rate_text and not rate) then
    error({ err = 'HOLDFAST_DAMAGED the limits of the queue are malformed' })
  end
  return {
    -- The settings.
    limits_text = limits_text, -- the stored `Limits`, or false
    per_key = tonumber(per_key), -- the most running jobs per key, or nil
    rate = rate, -- the rate limit per key, or nil
    epoch = Counter.up_to_9_digits(epoch or '') or '0', -- how often that rate limit has changed
    is_fair = fair_since ~= false, -- whether the keys take turns
    fair_since = tonumber(fair_since) or 0, -- the sequence number of the last job before the queue became fair

    -- The bookkeeping.
    has_state = redis.call('HLEN', Key.key_state) > 0, -- whether any key has an override, a pause or used tokens
    is_keyed = suffix == Limits.KEYED_SUFFIX, -- whether releases that know only `per_key` are locked out
    labels_text = labels_text or '', -- the job types that wait for a worker with their handler
    index_cursor = index_cursor, -- where a rebuild of the index of keys continues, or false
    index_mark = index_mark, -- tells whether that index needs a rebuild (see key_index.lua)
  }
end
