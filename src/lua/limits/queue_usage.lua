--! keys: meta leases concurrency parked key_state
--! args: keys_max
--! flags: no-writes
--! returns: running jobs, parked jobs, start tokens or empty, enqueue tokens or empty, concurrency keys at their limit,
--!   then `held_I`, `held_R`, `held_K` and `held_E` or nil
-- Reads how much of a queue's limits is in use.
--@include lib/now
--@include lib/batch
--@include limits/keys/key_state
local stored = redis.call('HMGET', meta, 'limits', 'starts', 'gate', 'arrivals', 'held_I', 'held_R', 'held_K', 'held_E')
-- `gate` is the enqueue rate limit, stored as `<limit> <period>`. `starts` and `arrivals` are the token buckets.
local limits_text, start_bucket, enqueue_rate, enqueue_bucket = unpack(stored, 1, 4)
local rate_limit, period_ms, burst = string.match(limits_text or '', '^%d* (%d*) (%d*) (%d*) ')
local enqueue_limit, enqueue_per = string.match(enqueue_rate or '', '^(%d+) (%d+)$')
local function tokens(rate, text)
  if not rate.limit or rate.limit == '' then return '' end
  local numbers = { limit = tonumber(rate.limit), per = tonumber(rate.per), burst = tonumber(rate.burst) }
  return string.format('%.0f', available_tokens(numbers, current_debt(numbers.limit, text)))
end
local policy, running, names, full_keys = read_key_policy(), {}, {}, {}
if policy.per_key or policy.has_state then
  local ids = redis.call('ZRANGE', leases, 0, redis.call('ZCARD', leases))
  for _, key in ipairs(read('HMGET', concurrency, ids)) do
    if key and not running[key] then names[#names + 1] = key end
    if key then running[key] = (running[key] or 0) + 1 end
  end
end
local get_tenant = load_keys(policy, names)
for key, count in pairs(running) do
  if count >= (get_tenant(key).max or math.huge) then full_keys[#full_keys + 1] = key end
end
table.sort(full_keys)
while #full_keys > tonumber(keys_max) do
  table.remove(full_keys)
end
return {
  redis.call('ZCARD', leases),
  policy.is_fair and 0 or redis.call('ZCARD', parked),
  tokens({ limit = rate_limit, per = period_ms, burst = burst }, start_bucket),
  tokens({ limit = enqueue_limit, per = enqueue_per, burst = enqueue_limit }, enqueue_bucket),
  full_keys,
  unpack(stored, 5, 8),
}
