-- Refunds rate limit tokens for jobs that a worker claimed but has no handler for, because those jobs never started.
-- Each job returns one token to the queue, and one to its concurrency key.
-- A tenant is the parsed state of one concurrency key.
--
--! keys: meta concurrency_keys parked key_order key_state key_expiry key_settings
--! args per job:
--!   id
--! returns: 1
--! flags: allow-oom
--@include lib/now lib/batch lib/permissions limits/throttle_counters limits/keys/key_store limits/keys/unlist_keys

local policy, key_names, refunded = read_key_policy(), {}, {}
-- Collect the jobs' concurrency keys. If no key has stored state, there is no bucket to refund, and the loop is
-- skipped.
for _, key in ipairs(policy.has_state and batch_read('HMGET', Key.concurrency_keys, ARGV) or {}) do
  key_names[#key_names + 1] = key or nil
end
for _, set in ipairs({ Key.parked, Key.key_order, Key.key_expiry, Key.key_settings }) do
  AssertType.sorted_set(set)
end
check_permissions(Key.meta, MOVE_COMMANDS)

-- A bucket stores its used tokens as a debt, at one period per token (see token_bucket.lua).
local queue_rate = parse_rate(Limits.rate(policy.limits_text))
if queue_rate then
  local debt = current_debt(queue_rate.limit, redis.call('HGET', Key.meta, Meta.START_BUCKET))
  redis.call('HSET', Key.meta, Meta.START_BUCKET, format_bucket(math.max(0, debt - #ARGV * queue_rate.period_ms)))
end

local get_tenant = load_keys(policy, key_names)
for _, key in ipairs(key_names) do
  local tenant = get_tenant(key)
  if tenant.debt > 0 then
    if not tenant.is_refunded then refunded[#refunded + 1] = tenant end
    tenant.debt, tenant.is_refunded = math.max(0, tenant.debt - tenant.rate.period_ms), true
  end
end
save_keys(policy, refunded)
-- Drop keys without settings from listings, and update the claim order, because a refund can unblock a key.
unlist_keys(refunded)
reorder_keys(policy, refunded)
return 1
