-- Parses a queue's `Limits`, and reads the token bucket of its rate limit. A limit that is not set is nil. Fails before
-- any write if the value is malformed, or if a key that a limited claim writes has the wrong type.
--@include limits/throttle_counters

local function read_limits(text)
  local in_flight, rate_limit, period_ms, burst, per_key, mode = Limits.fields(text)
  -- `mode` is empty, or marks a queue whose claims use the state of each concurrency key (see key_policy.lua).
  if (mode ~= '' and mode ~= Limits.KEYED_SUFFIX) or #text > 64 then
    error({ err = 'HOLDFAST_DAMAGED the limits of the queue are malformed' })
  end
  local bucket, parked_cursor = unpack(redis.call('HMGET', Key.meta, Meta.START_BUCKET, Meta.PARKED_CURSOR))
  local limits = { in_flight = tonumber(in_flight), per_key = tonumber(per_key), parked_cursor = parked_cursor or '' }
  if rate_limit ~= '' then
    limits.rate = { limit = tonumber(rate_limit), period_ms = tonumber(period_ms), burst = tonumber(burst) }
    limits.debt = current_debt(limits.rate.limit, bucket) -- the used tokens, multiplied by the period
  end

  AssertType.hash(Key.runs)
  AssertType.hash(Key.concurrency_keys)
  AssertType.sorted_set(Key.parked)
  if mode ~= '' then
    AssertType.sorted_set(Key.key_order)
    AssertType.hash(Key.key_state)
    AssertType.sorted_set(Key.key_expiry)
  end
  return limits
end
