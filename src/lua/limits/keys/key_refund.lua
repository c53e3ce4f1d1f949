--! keys: meta concurrency parked key_order key_state key_expiry key_settings
--! args: ...
--! flags: allow-oom
--! returns: 1
-- Returns one rate limit token to the queue, and one to the job's concurrency key, for each listed job id. A worker
-- calls it for jobs that it claimed but has no handler for, because those jobs never started.
--@include lib/now
--@include lib/batch
--@include lib/permissions
--@include limits/throttle_counters
--@include limits/keys/key_store
--@include limits/keys/unlist_keys
local policy, names, refunded = read_key_policy(), {}, {}
for _, key in ipairs(policy.has_state and read('HMGET', concurrency, ARGV) or {}) do
  names[#names + 1] = key or nil
end
for _, set in ipairs({ parked, key_order, key_expiry, key_settings }) do
  redis.call('ZCARD', set)
end
check_permissions(meta, MOVE_COMMANDS)
local queue_rate = parse_rate(string.match(policy.limits_text, '^%d* (%d*) (%d*) (%d*) '))
if queue_rate then
  local debt = current_debt(queue_rate.limit, redis.call('HGET', meta, 'starts'))
  redis.call('HSET', meta, 'starts', format_bucket(math.max(0, debt - #ARGV * queue_rate.per)))
end
local get_tenant = load_keys(policy, names)
for _, key in ipairs(names) do
  local tenant = get_tenant(key)
  if tenant.debt > 0 then
    if not tenant.is_refunded then refunded[#refunded + 1] = tenant end
    tenant.debt, tenant.is_refunded = math.max(0, tenant.debt - tenant.rate.per), true
  end
end
save_keys(policy, refunded)
unlist_keys(refunded)
reorder_keys(policy, refunded)
return 1
