--@include limits/throttle_counters
-- Parses a queue's limits. `limits` in `meta` is `<max in flight> <rate limit> <per ms> <burst> <max per key>`, with an
-- empty field for each limit that is not set, and ` k` in keyed mode. Fails before any write if the value is malformed.
local function read_limits(text)
  local in_flight, rate_limit, period_ms, burst, per_key, mode =
    string.match(text, '^(%d*) (%d*) (%d*) (%d*) (%d*)(.*)$')
  if (mode ~= '' and mode ~= ' k') or #text > 64 then
    error({ err = 'HOLDFAST_DAMAGED the limits of the queue are malformed' })
  end
  local bucket, parked_cursor = unpack(redis.call('HMGET', meta, 'starts', 'parked_after'))
  local limits = { in_flight = tonumber(in_flight), per_key = tonumber(per_key), after = parked_cursor or '' }
  if rate_limit ~= '' then
    limits.rate = { limit = tonumber(rate_limit), per = tonumber(period_ms), burst = tonumber(burst) }
    limits.debt = current_debt(limits.rate.limit, bucket)
  end
  redis.call('HLEN', run)
  redis.call('HLEN', concurrency)
  redis.call('ZCARD', parked)
  if mode ~= '' then
    redis.call('ZCARD', key_order)
    redis.call('HLEN', key_state)
    redis.call('ZCARD', key_expiry)
  end
  return limits
end
