-- The entry point for claims from a queue that has limits, and for workers that handle only some job types.

local key_policy = require('limits/keys/key_policy')
local queue_limits = require('limits/queue_limits')

-- Validates the queue's `limits`, and its `policy` for concurrency keys. Writes nothing. Returns the `claim`
-- function, and whether the queue counts as limited, which stops workers from prefetching jobs.
local function prepare(limits_text)
  local limits, policy = queue_limits.read(limits_text or Limits.NONE), key_policy.read()

  local function claim(queue, request, result)
    require('limits/keys/keyed_claim').claim_with_limits(queue, limits, policy, request, result)
  end

  -- Only an override or a pause without an end has no entry in `Key.key_expiry`. The parked jobs and used tokens that a
  -- removed limit has left behind do not count, so that workers drain its backlog at full speed.
  local is_limited = limits.in_flight or limits.rate or limits.per_key or policy.rate
    or (policy.has_state and redis.call('HLEN', Key.key_state) > redis.call('ZCARD', Key.key_expiry))
  return { claim = claim, is_limited = is_limited }
end

return { prepare = prepare }
