-- The entry point for claims from a queue that has limits, and for workers that handle only some job types.
--
-- Lua creates a script's functions again on every call. The includes are therefore inside the functions that need them,
-- so that other queues, and calls that only ack, do not pay for them.

-- Validates the queue's limits. Returns the claim function, and whether workers must treat the queue as limited.
local function limited_claims(limits_text)
--@include limits/read_limits limits/keys/key_policy
  local limits, policy = read_limits(limits_text or Limits.NONE), read_key_policy()

  local function claim(requested_count, placeholder_count)
--@include limits/keys/keyed_claim
    -- `types`, `completed_leases` and the two backlog flags belong to the caller, claim_and_reply.lua.
    local request = { count = requested_count, types = types, completed_ids = completed_leases }
    request.placeholder_count, request.waits_for_due_backlog = placeholder_count, waits_for_due_backlog
    local result = claim_with_limits(limits, policy, request)
    has_due_backlog = has_due_backlog or result.has_due_backlog
    return result.ids, result.definitions, result.previous_records, result.retry_settings, result.has_more,
      result.throttle, result.flags
  end

  -- Fairness alone is no limit, so workers keep prefetching. A removed limit counts until the jobs that it held back
  -- have started.
  local has_limit = limits.in_flight or limits.rate or limits.per_key or policy.rate or policy.has_state
  return claim, has_limit or (not policy.is_fair and redis.call('EXISTS', Key.parked, Key.key_order) == 2)
end
