-- Changes a queue's pause and limits. For each setting, `Flag.UNCHANGED` keeps it and an empty string removes it. The
-- script also runs when Redis is out of memory, because an operator may need it just then.
-- Parked jobs are runnable jobs that claims have set aside in `Key.parked`, for example because of a limit.
--
--! keys: meta parked
--! args:
--!   paused          a `Flag`
--!   in_flight       the most running jobs
--!   rate            `<limit> <period ms> <burst>` for job starts
--!   per_key         the most running jobs per concurrency key
--!   enqueue_rate    `<limit> <period ms>` for enqueues
--!   pause_details   who paused the queue and why, as a JSON array
--!   pause_ms        the duration of the pause. Empty means until resumed
--!   only_if_longer  a `Flag`: whether to keep an existing pause that ends later
--!   fair            `Flag.ON` to serve concurrency keys in turn
--!   key_rate        like `rate`, for each concurrency key
--! returns: 1
--! flags: allow-oom
--@include lib/now lib/permissions limits/pause_end

local old_limits, old_enqueue_rate, sequence, stored_pause, was_fair, old_key_rate, key_epoch = unpack(redis.call(
  'HMGET', Key.meta, Meta.LIMITS, Meta.ENQUEUE_RATE, Meta.SEQUENCE, Meta.PAUSE, Meta.FAIR_SINCE, Meta.KEY_RATE,
  Meta.KEY_EPOCH
))
local is_valid = not sequence or (#sequence <= 16 and Counter.is_integer(sequence))
local old_in_flight, old_rate, old_per_key, mode = Limits.settings(old_limits or Limits.NONE)
if (mode ~= '' and mode ~= Limits.KEYED_SUFFIX) or not is_valid then
  return redis.error_reply('HOLDFAST_DAMAGED the limits of the queue are malformed')
end
local has_parked = redis.call('ZCARD', Key.parked) > 0
check_permissions(Key.meta, MOVE_COMMANDS)

-- The pause.
local old_pause = is_pause_active(stored_pause) and stored_pause
local pause_ends_at = tonumber(pause_ms) and now + pause_ms
local is_shorter = old_pause and (pause_ends_at or math.huge) <= (parse_pause_end(old_pause) or math.huge)
if paused == Flag.ON and not (only_if_longer == Flag.ON and is_shorter) then
  -- A timed pause appends its end time to the JSON array.
  local details = pause_ends_at and string.sub(pause_details, 1, -2) .. string.format(',%.0f]', pause_ends_at)
    or pause_details
  local paused_since = Pause.since(old_pause or '') or now_text
  redis.call('HSET', Key.meta, Meta.PAUSE, paused_since .. ' ' .. details)
elseif paused == Flag.OFF then
  redis.call('HDEL', Key.meta, Meta.PAUSE)
end

-- Fairness and the rate per key. Either one puts the queue into keyed mode, in which claims find jobs by concurrency
-- key. `mode` is the suffix of `Meta.LIMITS` that marks it.
if fair == '' then redis.call('HDEL', Key.meta, Meta.FAIR_SINCE) end
if fair == Flag.ON and not was_fair then
  -- The modulo removes the flags from the sequence counter.
  redis.call('HSET', Key.meta, Meta.FAIR_SINCE, Format.integer((sequence or 0) % Sequence.RATE_LIMITER_FLAG))
end
if key_rate ~= Flag.UNCHANGED and key_rate ~= (old_key_rate or '') then
  if key_rate == '' then
    redis.call('HDEL', Key.meta, Meta.KEY_RATE)
  else
    redis.call('HSET', Key.meta, Meta.KEY_RATE, key_rate)
  end
  -- A bucket is valid only in the epoch in which it was written, so this refills all of them. Epochs have nine digits.
  redis.call('HSET', Key.meta, Meta.KEY_EPOCH, ((tonumber(key_epoch) or 0) + 1) % 1000000000)
end
-- Only a claim or key_maintain ends keyed mode, because it lasts while jobs are parked.
-- A `key_rate` of more than one character is a rate, and not empty or `Flag.UNCHANGED`.
if mode == '' and (fair == Flag.ON or #key_rate > 1) then
  mode = Limits.KEYED_SUFFIX
  if has_parked then redis.call('HSET', Key.meta, Meta.INDEX_CURSOR, '') end
end

-- The claim limits. Claims look at parked jobs only while the field exists, so it stays until none is left.
local new_rate = rate
if rate == Flag.UNCHANGED then
  new_rate = old_rate
elseif rate == '' then
  new_rate = Limits.NO_RATE
end
local new_in_flight = in_flight == Flag.UNCHANGED and old_in_flight or in_flight
local new_per_key = per_key == Flag.UNCHANGED and old_per_key or per_key
local limits_text = new_in_flight .. ' ' .. new_rate .. ' ' .. new_per_key .. mode
local is_limited = limits_text ~= Limits.NONE
if new_rate ~= old_rate then redis.call('HDEL', Key.meta, Meta.START_BUCKET) end
if is_limited or (has_parked and old_limits) then
  redis.call('HSET', Key.meta, Meta.LIMITS, limits_text)
else
  redis.call('HDEL', Key.meta, Meta.LIMITS, Meta.START_BUCKET, Meta.PARKED_CURSOR)
end

-- The enqueue rate limit. A flag in the sequence counter tells enqueues to apply it.
local new_enqueue_rate = enqueue_rate ~= '' and enqueue_rate
if enqueue_rate == Flag.UNCHANGED then new_enqueue_rate = old_enqueue_rate end
if new_enqueue_rate ~= old_enqueue_rate then redis.call('HDEL', Key.meta, Meta.ENQUEUE_BUCKET) end
if new_enqueue_rate then
  redis.call('HSET', Key.meta, Meta.ENQUEUE_RATE, new_enqueue_rate)
else
  redis.call('HDEL', Key.meta, Meta.ENQUEUE_RATE)
end
if new_enqueue_rate and not old_enqueue_rate then
  redis.call('HINCRBY', Key.meta, Meta.SEQUENCE, Sequence.RATE_LIMITER_FLAG)
end
if old_enqueue_rate and not new_enqueue_rate then
  redis.call('HINCRBY', Key.meta, Meta.SEQUENCE, -Sequence.RATE_LIMITER_FLAG)
end
if not (is_limited or new_enqueue_rate or (has_parked and old_limits)) then
  redis.call(
    'HDEL', Key.meta, Meta.THROTTLED_IN_FLIGHT, Meta.THROTTLED_RATE, Meta.THROTTLED_KEY, Meta.THROTTLED_ENQUEUE
  )
end
return 1
