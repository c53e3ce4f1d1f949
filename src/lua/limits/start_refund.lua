-- Refunds the rate limit tokens of claimed jobs that never started. Each job returns one token to the queue, and one to
-- its concurrency key.

local bulk = require('lib/bulk')
local key_policy = require('limits/keys/key_policy')
local key_state = require('limits/keys/key_state')
local key_store = require('limits/keys/key_store')
local start_log = require('limits/start_log')
local throttle_counters = require('limits/throttle_counters')
local token_bucket = require('limits/token_bucket')

-- A bucket stores its used tokens as a debt, at one period per token (see token_bucket.lua).
local function refund_queue(policy, job_count, claimed_at)
  local rate = key_policy.parse_rate(Limits.rate(policy.limits_text or ''))
  if not rate then return end
  local debt = token_bucket.current_debt(rate.limit, redis.call('HGET', Key.meta, Meta.START_BUCKET))
  local new_debt = math.max(0, debt - job_count * rate.period_ms)
  local log = start_log.parse(rate, redis.call('HGET', Key.meta, Meta.START_LOG))
  start_log.refund(log, job_count, claimed_at)
  local bucket = throttle_counters.format_bucket(new_debt)
  redis.call('HSET', Key.meta, Meta.START_BUCKET, bucket, Meta.START_LOG, start_log.format(log))
end

-- Refunds the keys of the jobs in memory, and returns the states that changed.
local function refund_keys(policy, ids, claimed_at)
  local get_state, refunded = key_state.load_keys(policy, {}), {}
  for _, key in ipairs(bulk.read('HMGET', Key.concurrency_keys, ids)) do
    local state = get_state(key or '')
    if state.rate then
      if not state.is_refunded then table.insert(refunded, state) end
      state.debt, state.is_refunded = math.max(0, state.debt - state.rate.period_ms), true
      start_log.refund(state.log, 1, claimed_at)
    end
  end
  return refunded
end

-- Returns the states of the keys that it has saved.
local function apply(ids, claimed_at)
  local policy = key_policy.read()
  local refunded = policy.has_state and refund_keys(policy, ids, claimed_at) or {}
  refund_queue(policy, #ids, claimed_at)
  key_store.save_keys(policy, refunded)
  -- A refund can unblock a key, so update the order in which claims visit the keys.
  key_store.reorder_keys(policy, refunded)
  return refunded
end

return { apply = apply }
