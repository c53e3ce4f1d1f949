--! keys: meta parked
--! args: paused in_flight rate per_key enqueue_rate note
--! flags: allow-oom
--! returns: 1
-- Changes a queue's policy. It also runs when Redis is out of memory, because an operator may need it just then. For
-- each argument, `-` leaves the setting unchanged and an empty string removes it.
-- - paused: 1 or 0. `note` says who paused the queue and why, and is stored after the time of the pause.
-- - rate: `<limit> <per ms> <burst>`, for job starts.
-- - enqueue_rate: `<limit> <per ms>`, for enqueues.
--@include lib/now
--@include lib/sequence_flags
--@include lib/permissions
local before = redis.call('HMGET', meta, 'limits', 'gate', 'sequence', 'paused')
local is_valid = not before[3] or (#before[3] <= 16 and string.find(before[3], '^%-?%d+$'))
-- `limits` is `<max in flight> <rate limit> <period> <burst> <max per key>`. An unset limit is empty.
local old_in_flight, old_rate, old_per_key = string.match(before[1] or '    ', '^(%d*) (%d* %d* %d*) (%d*)$')
if not old_in_flight or not is_valid then return redis.error_reply('HOLDFAST_DAMAGED the limits of the queue are malformed') end
local is_parked = redis.call('ZCARD', parked) > 0
check_permissions(meta, MOVE_COMMANDS)
if paused == '1' then redis.call('HSET', meta, 'paused', (string.match(before[4] or '', '^%d+ ') or now_text .. ' ') .. note) elseif paused == '0' then redis.call('HDEL', meta, 'paused') end
local new_rate = rate == '-' and old_rate or (rate == '' and '  ' or rate)
local new_in_flight = in_flight == '-' and old_in_flight or in_flight
local new_per_key = per_key == '-' and old_per_key or per_key
local text = new_in_flight .. ' ' .. new_rate .. ' ' .. new_per_key
local is_limited = text ~= '    '
if new_rate ~= old_rate then redis.call('HDEL', meta, 'starts') end
if is_limited or (is_parked and before[1]) then
  redis.call('HSET', meta, 'limits', text)
else
  redis.call('HDEL', meta, 'limits', 'starts', 'parked_after')
end
local new_enqueue_rate = enqueue_rate ~= '' and enqueue_rate
if enqueue_rate == '-' then new_enqueue_rate = before[2] end
if new_enqueue_rate ~= before[2] then redis.call('HDEL', meta, 'arrivals') end
if new_enqueue_rate then redis.call('HSET', meta, 'gate', new_enqueue_rate) else redis.call('HDEL', meta, 'gate') end
if new_enqueue_rate and not before[2] then redis.call('HINCRBY', meta, 'sequence', RATE_LIMITER_FLAG) end
if before[2] and not new_enqueue_rate then redis.call('HINCRBY', meta, 'sequence', -RATE_LIMITER_FLAG) end
if not (is_limited or new_enqueue_rate or (is_parked and before[1])) then
  redis.call('HDEL', meta, 'held_I', 'held_R', 'held_K', 'held_E')
end
return 1
