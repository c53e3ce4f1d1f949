-- The entry point for claims from a queue that has limits, and for workers that handle only some job types.
--
-- Lua creates a script's functions again on every call. The includes are therefore inside the functions that need them,
-- so that other queues, and calls that only ack, do not pay for them.

-- Validates the queue's `limits`, and its `policy` for concurrency keys. Writes nothing. Returns the claim function,
-- and whether the queue counts as limited, which stops workers from prefetching jobs.
local function prepare_limited_claim(limits_text)
--@include limits/read_limits limits/keys/key_policy
  local limits, policy = read_limits(limits_text or Limits.NONE), read_key_policy()

  local function claim(request, result)
--@include limits/keys/keyed_claim
    claim_with_limits(limits, policy, request, result)
  end

  -- `has_state` means that some key has an override, a pause or used rate limit tokens.
  local has_limit = limits.in_flight or limits.rate or limits.per_key or policy.rate or policy.has_state
  -- A removed limit still counts while jobs that it held back remain in `Key.parked`, with their keys in
  -- `Key.key_order`. A fair queue keeps all its runnable jobs there, and fairness alone is no limit.
  return claim, has_limit or (not policy.is_fair and redis.call('EXISTS', Key.parked, Key.key_order) == 2)
end

-- Fails if the limits are corrupt. Preparing a claim checks them, and writes nothing.
local check_limits = prepare_limited_claim
