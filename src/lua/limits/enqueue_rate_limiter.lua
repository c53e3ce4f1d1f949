--@include lib/sequence_flags
--@include limits/throttle_counters
-- Reads the queue's enqueue rate limiter. Fails before any write if the limiter is malformed, or if the queue is a
-- topic: a topic sets the limiter flag in its sequence precisely so that plain enqueues end up here.
local function read_rate_limiter()
  local state = redis.call('HMGET', meta, 'gate', 'arrivals', 'topic')
  if state[3] then error({ err = 'HOLDFAST_TOPIC the queue is a topic' }) end
  local limit_, per = string.match(state[1] or '', '^(%d+) (%d+)$')
  if not limit_ or #limit_ > 15 or #per > 15 then error({ err = 'HOLDFAST_DAMAGED the enqueue rate limiter of the queue is malformed' }) end
  local rate = { limit = tonumber(limit_), per = tonumber(per), burst = tonumber(limit_) }
  local debt = current_debt(rate.limit, state[2])
  return { rate = rate, debt = debt, tokens = available_tokens(rate, debt), admitted = 0, refused = 0 }
end

-- Like `read_rate_limiter`, for a caller that has already raised the sequence by `count`. A failure undoes that.
local function open_rate_limiter(count)
  local is_valid, gate = pcall(read_rate_limiter)
  if is_valid then return gate end
  redis.call('HINCRBY', meta, 'sequence', -count)
  -- The pcall of Redis returns only the message of an error.
  error(type(gate) == 'table' and gate or { err = gate })
end

-- Takes one token, and returns whether the job is accepted. Always true for a queue without a limiter.
local function is_admitted(gate)
  if not gate then return true end
  if gate.admitted >= gate.tokens then
    gate.refused = gate.refused + 1
    return false
  end
  gate.admitted = gate.admitted + 1
  return true
end

-- Stores the bucket. Returns how many milliseconds rejected jobs must wait, or '' if none was rejected.
local function close_rate_limiter(gate)
  local debt = gate.debt + gate.admitted * gate.rate.per
  if gate.admitted > 0 then redis.call('HSET', meta, 'arrivals', format_bucket(debt)) end
  if gate.refused == 0 then return '' end
  count_throttled('E', gate.refused)
  return string.format('%.0f', math.max(1, ms_until_token(gate.rate, debt)))
end
