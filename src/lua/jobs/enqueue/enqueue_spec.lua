-- What is said of a new job, see job_enqueue.
local SPEC = '^(%-?%d+) (%-?%d*) (%d*) (%-?%d*) (.*)$'
-- Sequences have 14 digits.
local SEQUENCE_MAX = 99999999999999
local ADDS = { 'RPUSH', 'HSET', 'ZADD' }

-- A job that somebody deleted by hand owns nothing any more.
local function owner_of(name)
  local id = redis.call('HGET', idempotency, name)
  return id and redis.call('HEXISTS', defs, id) == 1 and id
end

-- A spec that cannot be fails.
local function spec_of(spec)
  local shared, rest = '', spec
  local bytes, from = string.match(spec, '^@(%d+) ()')
  if bytes then shared, rest = string.sub(spec, from, from + bytes - 1), string.sub(spec, from + bytes + 1) end
  local priority, run_at, delay, deadline, name = string.match(rest == '' and '0    ' or rest, SPEC)
  if not priority or deadline == '-' or run_at == '-' then error({ err = 'HOLDFAST_ARGUMENTS job_enqueue' }) end
  return { priority = priority, run_at = run_at, delay = delay, deadline = deadline, name = name, shared = shared }
end
