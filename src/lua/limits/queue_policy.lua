--! keys: meta parked
--! args: paused in_flight rate per_key enqueue_rate note pause_ms only_if_longer fair key_rate
--! flags: allow-oom
--! returns: 1
-- Changes a queue's policy. It also runs when Redis is out of memory, because an operator may need it just then. For
-- each argument, `-` leaves the setting unchanged and an empty string removes it.
-- - paused: 1 or 0. `note` says who paused the queue and why, and is stored after the time of the pause.
--   `pause_ms` is its duration or empty. With `only_if_longer`, it does not replace a pause that ends later.
-- - rate, key_rate: `<limit> <per ms> <burst>`, for job starts in the queue and per concurrency key.
-- - fair: 1 or empty.
-- - enqueue_rate: `<limit> <per ms>`, for enqueues.
--@include lib/now
--@include lib/sequence_flags
--@include lib/permissions
--@include limits/pause_end
local old_limits, old_enqueue_rate, sequence, stored_pause, was_fair, old_key_rate, key_epoch =
  unpack(redis.call('HMGET', meta, 'limits', 'gate', 'sequence', 'paused', 'fair', 'key_rate', 'key_epoch'))
local UNCHANGED, KEYED_MODE, NO_RATE, NO_LIMITS = '-', ' k', '  ', '    '
local is_valid = not sequence or (#sequence <= 16 and string.find(sequence, '^%-?%d+$'))
-- `limits` is `<max in flight> <rate limit> <period> <burst> <max per key>`. An unset limit is empty. The suffix is
-- described in key_policy.lua.
local old_in_flight, old_rate, old_per_key, mode =
  string.match(old_limits or NO_LIMITS, '^(%d*) (%d* %d* %d*) (%d*)(.*)$')
if (mode ~= '' and mode ~= KEYED_MODE) or not is_valid then
  return redis.error_reply('HOLDFAST_DAMAGED the limits of the queue are malformed')
end
local has_parked = redis.call('ZCARD', parked) > 0
check_permissions(meta, MOVE_COMMANDS)

local old_pause = is_pause_active(stored_pause) and stored_pause
local pause_ends_at = tonumber(pause_ms) and now + pause_ms
local is_shorter = old_pause and (pause_ends_at or math.huge) <= (parse_pause_end(old_pause) or math.huge)
if paused == '1' and not (only_if_longer == '1' and is_shorter) then
  -- `note` is a JSON array, and a timed pause appends its end time to it. See pause_end.lua.
  local details = pause_ends_at and string.sub(note, 1, -2) .. string.format(',%.0f]', pause_ends_at) or note
  local paused_since = string.match(old_pause or '', '^(%d+) ') or now_text
  redis.call('HSET', meta, 'paused', paused_since .. ' ' .. details)
elseif paused == '0' then
  redis.call('HDEL', meta, 'paused')
end
if fair == '' then redis.call('HDEL', meta, 'fair') end
-- `fair` stores the sequence (without its flags) at which the queue became fair.
if fair == '1' and not was_fair then
  redis.call('HSET', meta, 'fair', string.format('%.0f', (sequence or 0) % RATE_LIMITER_FLAG))
end
if key_rate ~= UNCHANGED and key_rate ~= (old_key_rate or '') then
  if key_rate == '' then
    redis.call('HDEL', meta, 'key_rate')
  else
    redis.call('HSET', meta, 'key_rate', key_rate)
  end
  redis.call('HSET', meta, 'key_epoch', ((tonumber(key_epoch) or 0) + 1) % 1000000000)
end
-- Only a claim or key_maintain ends keyed mode, because it lasts while jobs are parked.
if mode == '' and (fair == '1' or #key_rate > 1) then
  mode = KEYED_MODE
  if has_parked then redis.call('HSET', meta, 'unindexed', '') end
end

local new_rate = rate
if rate == UNCHANGED then
  new_rate = old_rate
elseif rate == '' then
  new_rate = NO_RATE
end
local new_in_flight = in_flight == UNCHANGED and old_in_flight or in_flight
local new_per_key = per_key == UNCHANGED and old_per_key or per_key
local limits_text = new_in_flight .. ' ' .. new_rate .. ' ' .. new_per_key .. mode
local is_limited = limits_text ~= NO_LIMITS
if new_rate ~= old_rate then redis.call('HDEL', meta, 'starts') end
if is_limited or (has_parked and old_limits) then
  redis.call('HSET', meta, 'limits', limits_text)
else
  redis.call('HDEL', meta, 'limits', 'starts', 'parked_after')
end

-- `gate` is the enqueue rate limit, and `arrivals` is its token bucket.
local new_enqueue_rate = enqueue_rate ~= '' and enqueue_rate
if enqueue_rate == UNCHANGED then new_enqueue_rate = old_enqueue_rate end
if new_enqueue_rate ~= old_enqueue_rate then redis.call('HDEL', meta, 'arrivals') end
if new_enqueue_rate then
  redis.call('HSET', meta, 'gate', new_enqueue_rate)
else
  redis.call('HDEL', meta, 'gate')
end
if new_enqueue_rate and not old_enqueue_rate then redis.call('HINCRBY', meta, 'sequence', RATE_LIMITER_FLAG) end
if old_enqueue_rate and not new_enqueue_rate then redis.call('HINCRBY', meta, 'sequence', -RATE_LIMITER_FLAG) end
-- The `held_` fields are the throttle counters (see throttle_counters.lua).
if not (is_limited or new_enqueue_rate or (has_parked and old_limits)) then
  redis.call('HDEL', meta, 'held_I', 'held_R', 'held_K', 'held_E')
end
return 1
