-- The entry point for claims from a queue that has limits, and for workers that handle only some job types.
--
-- Lua creates a script's functions again on every call. The includes are therefore inside the functions that need them,
-- so that other queues, and calls that only ack, do not pay for them.

-- Validates the queue's limits. Returns the claim function, and whether workers must treat the queue as limited.
local function prepare_limited_claim(limits_text)
--@include limits/read_limits limits/keys/key_policy
  local limits, policy = read_limits(limits_text or Limits.NONE), read_key_policy()

  local function claim(request, result)
--@include limits/keys/keyed_claim
    claim_with_limits(limits, policy, request, result)
  end

  -- Fairness alone is no limit, so workers keep prefetching. A removed limit counts until the jobs that it held back
  -- have started.
  local has_limit = limits.in_flight or limits.rate or limits.per_key or policy.rate or policy.has_state
  return claim, has_limit or (not policy.is_fair and redis.call('EXISTS', Key.parked, Key.key_order) == 2)
end

-- Fails if the limits are corrupt. Preparing a claim checks them, and writes nothing.
local check_limits = prepare_limited_claim
