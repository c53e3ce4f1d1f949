-- Allocates sequence numbers for the enqueue script's `ids` and `specs`, and applies the enqueue rate limit. It
-- defines:
-- - sequence: the last number before the new jobs.
-- - rate_limiter: the state of the enqueue rate limiter, or nil if the queue has none.
-- - record_enqueued: a function that writes the jobs' feed events, if the feed records all state changes.
--@include limits/throttle_counters

-- Reads the queue's enqueue rate limiter. Fails before any write if the limiter is malformed, or if the queue is a
-- topic: a topic sets the limiter flag in its sequence precisely so that plain enqueues end up here.
local function read_rate_limiter()
  local enqueue_rate, bucket, is_topic =
    unpack(redis.call('HMGET', Key.meta, Meta.ENQUEUE_RATE, Meta.ENQUEUE_BUCKET, Meta.IS_TOPIC))
  if is_topic then error({ err = 'HOLDFAST_TOPIC the queue is a topic' }) end
  local rate_limit, period_ms = string.match(enqueue_rate or '', '^(%d+) (%d+)$')
  if not rate_limit or #rate_limit > 15 or #period_ms > 15 then
    error({ err = 'HOLDFAST_DAMAGED the enqueue rate limiter of the queue is malformed' })
  end
  local rate = { limit = tonumber(rate_limit), period_ms = tonumber(period_ms), burst = tonumber(rate_limit) }
  -- A token bucket's debt is its used tokens, multiplied by the period in milliseconds.
  local debt = current_debt(rate.limit, bucket)
  return { rate = rate, debt = debt, tokens = available_tokens(rate, debt), admitted = 0, refused = 0 }
end

-- Like `read_rate_limiter`, for a caller that has already raised the sequence by `count`. A failure undoes that.
local function open_rate_limiter(count)
  local is_valid, limiter = pcall(read_rate_limiter)
  if is_valid then return limiter end
  redis.call('HINCRBY', Key.meta, Meta.SEQUENCE, -count)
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
  local debt = limiter.debt + limiter.admitted * limiter.rate.period_ms
  if limiter.admitted > 0 then redis.call('HSET', Key.meta, Meta.ENQUEUE_BUCKET, format_bucket(debt)) end
  if limiter.refused == 0 then return '' end
  count_throttled(ThrottleCode.ENQUEUE_RATE, limiter.refused)
  return Format.integer(math.max(1, ms_until_token(limiter.rate, debt)))
end

-- The counter also carries the flags for both features (see `Sequence`), so a plain queue needs no further read.
local sequence = redis.call('HINCRBY', Key.meta, Meta.SEQUENCE, #ids) - #ids
local rate_limiter, record_enqueued = nil, nil
local has_feed_moves = sequence >= Sequence.FEED_MOVES_FLAG
if has_feed_moves then sequence = sequence - Sequence.FEED_MOVES_FLAG end
if sequence >= Sequence.RATE_LIMITER_FLAG then
  sequence, rate_limiter = sequence - Sequence.RATE_LIMITER_FLAG, open_rate_limiter(#ids)
end
if sequence < 0 or sequence + #ids > Sequence.MAX then
  redis.call('HINCRBY', Key.meta, Meta.SEQUENCE, -#ids)
  return redis.error_reply('HOLDFAST_DAMAGED the sequence of the queue is out of range')
end
if has_feed_moves then
  -- Defines `feed_writer`. Its `has_moves` is true if the feed records every state change.
--@include streams/feed_writer
  if feed_writer.has_moves then
    function record_enqueued(codes)
      for index, code in ipairs(codes) do
        local state = nil
        if code == EnqueueCode.QUEUED then
          state = FeedState.QUEUED
        elseif code == EnqueueCode.FOLLOW_UP then
          state = FeedState.BLOCKED
        elseif code == EnqueueCode.SCHEDULED then
          state = specs[index].run_at == Time.NEVER and FeedState.BLOCKED or FeedState.SCHEDULED
        end
        if state then feed_writer.add_event(ids[index], state, 0, '') end
      end
      feed_writer.write()
    end
  end
end
