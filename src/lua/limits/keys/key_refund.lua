--! keys: meta concurrency parked key_order key_state key_expiry key_settings
--! args: ...
--! flags: allow-oom
--! returns: 1
-- Returns one rate limit token to the concurrency key of each listed job. A worker calls it for jobs that it claimed
-- but has no handler for, because those jobs never started.
--@include lib/now
--@include lib/batch
--@include lib/permissions
--@include limits/keys/key_store
--@include limits/keys/unlist_keys
local policy, names, refunded = read_key_policy(), {}, {}
for _, key in ipairs(policy.has_state and read('HMGET', concurrency, ARGV) or {}) do names[#names + 1] = key or nil end
for _, set in ipairs({ parked, key_order, key_expiry, key_settings }) do redis.call('ZCARD', set) end
check_permissions(meta, MOVE_COMMANDS)
local key_named = load_keys(policy, names)
for _, key in ipairs(names) do
  local each = key_named(key)
  if each.debt > 0 then
    if not each.is_refunded then refunded[#refunded + 1] = each end
    each.debt, each.is_refunded = math.max(0, each.debt - each.rate.per), true
  end
end
save_keys(policy, refunded)
unlist_keys(refunded)
reorder_keys(policy, refunded)
return 1
