-- Reads a queue's key policy: the settings that all its concurrency keys share. A concurrency key names jobs that are
-- limited together, such as those of one customer.
--
-- A queue enters keyed mode when it becomes fair, or when its keys get rate limits, overrides or pauses. Its stored
-- limits then end in `Limits.KEYED_SUFFIX`. Holdfast versions without those features reject that suffix, so during a
-- rolling deploy they cannot start a job that should wait.

-- Parses `<limit> <period ms> <burst>`. Returns nil if the text is missing or is no valid rate limit.
local function parse_rate(text)
  local limit, period_ms, burst = string.match(text or '', '^(%d+) (%d+) (%d+)$')
  if not limit then return nil end
  -- The captures are strings, which Lua's arithmetic converts to numbers. The product is 0 if any of them is 0. The
  -- bound on the sum rejects corrupt values, which are too large to be exact integers (2^53 is just below 1e16).
  local has_zero, is_too_large = limit * period_ms * burst == 0, limit + period_ms + burst > 1e16
  if has_zero or is_too_large then return nil end
  return { limit = tonumber(limit), period_ms = tonumber(period_ms), burst = tonumber(burst) }
end

-- Returns the policy, or fails if the stored limits are malformed. Redis returns false for each missing field.
local function read()
  local limits_text, fair_since, rate_text, epoch, labels_text, index_cursor, index_mark = unpack(redis.call(
    'HMGET', Key.meta, Meta.LIMITS, Meta.FAIR_SINCE, Meta.KEY_RATE, Meta.KEY_EPOCH, Meta.TYPE_LABELS,
    Meta.INDEX_CURSOR, Meta.INDEX_MARK
  ))
  -- `per_key_text` is '' if that limit is not set, and nil only if the stored text is malformed.
  local per_key_text, suffix = Limits.per_key_and_suffix(limits_text or Limits.NONE)
  local rate = parse_rate(rate_text)
  if not per_key_text or (rate_text and not rate) then
    error({ err = 'HOLDFAST_DAMAGED the limits of the queue are malformed' })
  end
  return {
    -- The settings.
    limits_text = limits_text, -- the stored `Limits`, or false
    per_key = tonumber(per_key_text), -- the most running jobs per key, or nil
    rate = rate, -- the rate limit per key, or nil
    -- The version of `rate`, as a string. A token bucket for that rate counts as full if its own version differs.
    -- Changing the rate thus refills the buckets without a write per key. It wraps around after 9 digits.
    epoch = Counter.up_to_9_digits(epoch or '') or '0',
    is_fair = fair_since ~= false, -- whether claims serve the keys in round-robin order
    fair_since = tonumber(fair_since) or 0, -- the sequence number of the last job before the queue became fair

    -- The state that claims need to find the jobs they have set aside. The index lists those jobs' keys.
    has_state = redis.call('HLEN', Key.key_state) > 0, -- whether any key has an override, a pause or used tokens
    is_keyed = suffix == Limits.KEYED_SUFFIX, -- whether the queue is in keyed mode
    labels_text = labels_text or '', -- the job types that wait for a worker with their handler
    index_cursor = index_cursor, -- where a rebuild of the index continues: '' at its start, false if none is running
    index_mark = index_mark, -- `KeyOrder.INDEXED`, unless parked jobs may be missing from the index (key_index.lua)
  }
end

return { parse_rate = parse_rate, read = read }
