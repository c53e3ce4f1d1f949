--@include lib/sequence_flags
--@include limits/throttle_counters
-- Reads the queue's enqueue rate limiter. Fails before any write if the limiter is malformed, or if the queue is a
-- topic: a topic sets the limiter flag in its sequence precisely so that plain enqueues end up here.
local function read_rate_limiter()
  local enqueue_rate, bucket, is_topic = unpack(redis.call('HMGET', meta, 'gate', 'arrivals', 'topic'))
  if is_topic then error({ err = 'HOLDFAST_TOPIC the queue is a topic' }) end
  local rate_limit, period_ms = string.match(enqueue_rate or '', '^(%d+) (%d+)$')
  if not rate_limit or #rate_limit > 15 or #period_ms > 15 then
    error({ err = 'HOLDFAST_DAMAGED the enqueue rate limiter of the queue is malformed' })
  end
  local rate = { limit = tonumber(rate_limit), per = tonumber(period_ms), burst = tonumber(rate_limit) }
  local debt = current_debt(rate.limit, bucket)
  return { rate = rate, debt = debt, tokens = available_tokens(rate, debt), admitted = 0, refused = 0 }
end

-- Like `read_rate_limiter`, for a caller that has already raised the sequence by `count`. A failure undoes that.
local function open_rate_limiter(count)
  local is_valid, limiter = pcall(read_rate_limiter)
  if is_valid then return limiter end
  redis.call('HINCRBY', meta, 'sequence', -count)
  -- The pcall of Redis returns only the message of an error.
  error(type(limiter) == 'table' and limiter or { err = limiter })
end

-- Takes one token, and returns whether the job is accepted. Always true for a queue without a limiter.
local function is_admitted(limiter)
  if not limiter then return true end
  if limiter.admitted >= limiter.tokens then
    limiter.refused = limiter.refused + 1
    return false
  end
  limiter.admitted = limiter.admitted + 1
  return true
end

-- Stores the bucket. Returns how many milliseconds rejected jobs must wait, or '' if none was rejected.
local function close_rate_limiter(limiter)
  local debt = limiter.debt + limiter.admitted * limiter.rate.per
  if limiter.admitted > 0 then redis.call('HSET', meta, 'arrivals', format_bucket(debt)) end
  if limiter.refused == 0 then return '' end
  count_throttled('E', limiter.refused)
  return string.format('%.0f', math.max(1, ms_until_token(limiter.rate, debt)))
end
