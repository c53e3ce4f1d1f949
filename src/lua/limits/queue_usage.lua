-- Reads how much of a queue's limits is in use.
--
--! keys: meta leases concurrency_keys parked key_state
--! args:
--!   keys_max  the most concurrency keys to return
--! returns:
--!   running         the number of running jobs
--!   parked          the number of jobs that claims had to skip
--!   start_tokens    the tokens left under the rate limit, or empty
--!   enqueue_tokens  the tokens left under the enqueue rate limit, or empty
--!   full_keys       the concurrency keys that are at their limit
--!   throttled       four counters or nils: in flight, rate, key and enqueue rate (see throttle_counters.lua)
--! flags: no-writes
--@include lib/now lib/batch limits/keys/key_state

local stored = redis.call(
  'HMGET', Key.meta, Meta.LIMITS, Meta.START_BUCKET, Meta.ENQUEUE_RATE, Meta.ENQUEUE_BUCKET, Meta.THROTTLED_IN_FLIGHT,
  Meta.THROTTLED_RATE, Meta.THROTTLED_KEY, Meta.THROTTLED_ENQUEUE
)
local limits_text, start_bucket, enqueue_rate, enqueue_bucket = unpack(stored, 1, 4)
local rate_limit, period_ms, burst = Limits.rate(limits_text or '')
local enqueue_limit, enqueue_period_ms = string.match(enqueue_rate or '', '^(%d+) (%d+)$')

local function tokens(rate, bucket)
  if not rate.limit or rate.limit == '' then return '' end
  local numbers = { limit = tonumber(rate.limit), period_ms = tonumber(rate.period_ms), burst = tonumber(rate.burst) }
  return Format.integer(available_tokens(numbers, current_debt(numbers.limit, bucket)))
end

-- Count the running jobs of each key, and find the keys at their limit.
local policy, running, key_names, full_keys = read_key_policy(), {}, {}, {}
if policy.per_key or policy.has_state then
  local ids = redis.call('ZRANGE', Key.leases, 0, redis.call('ZCARD', Key.leases))
  for _, key in ipairs(batch_read('HMGET', Key.concurrency_keys, ids)) do
    if key and not running[key] then key_names[#key_names + 1] = key end
    if key then running[key] = (running[key] or 0) + 1 end
  end
end
local get_key_state = load_keys(policy, key_names)
for key, count in pairs(running) do
  if count >= (get_key_state(key).max or math.huge) then full_keys[#full_keys + 1] = key end
end
table.sort(full_keys)
while #full_keys > tonumber(keys_max) do
  table.remove(full_keys)
end

return {
  redis.call('ZCARD', Key.leases),
  -- A fair queue moves all runnable jobs to `Key.parked`, so they do not count as skipped.
  policy.is_fair and 0 or redis.call('ZCARD', Key.parked),
  tokens({ limit = rate_limit, period_ms = period_ms, burst = burst }, start_bucket),
  tokens({ limit = enqueue_limit, period_ms = enqueue_period_ms, burst = enqueue_limit }, enqueue_bucket),
  full_keys,
  unpack(stored, 5, 8), -- the four throttle counters
}
