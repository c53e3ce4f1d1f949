-- Checks many queues on one server for work. A paused queue has no work. A passed deadline counts as work, because the
-- next claim dead-letters the job.
--
--! keys: queues
--! keys per queue: meta fifo ready scheduled retrying leases deadlines parked
--! returns: three values per queue, then a version of the queue registry that changes whenever a queue is added
--!   is_ready       1 if a claim has work now
--!   due_in_ms      until a job is due or the pause ends, or empty
--!   expires_in_ms  until the first lease expires, or empty
--! flags: no-writes
--@include lib/now limits/pause_end

-- Returns the lowest score of a set, if any. Blocked jobs have the score `Time.NEVER`, and do not count.
local function earliest_time(key)
  local score = redis.call('ZRANGE', key, 0, 0, 'WITHSCORES')[2]
  return score ~= Time.NEVER and tonumber(score)
end

local reply = {}
-- The first key is the registry. Eight keys per queue follow.
for first_key = 2, #KEYS, 8 do
  local meta, fifo, ready, scheduled, retrying, leases, deadlines, parked = unpack(KEYS, first_key, first_key + 7)
  local pause = redis.call('HGET', meta, Meta.PAUSE)
  local is_paused = is_pause_active(pause)
  local scheduled_at, retry_at = earliest_time(scheduled), earliest_time(retrying)
  local lease_expiry, deadline = earliest_time(leases), earliest_time(deadlines)
  local next_due = scheduled_at or retry_at
  if scheduled_at and retry_at then next_due = math.min(scheduled_at, retry_at) end
  if is_paused then next_due = parse_pause_end(pause) end
  local has_due = (next_due and next_due <= now) or (deadline and deadline <= now)
  local is_ready = not is_paused and (redis.call('EXISTS', fifo, ready, parked) > 0 or has_due)
  reply[#reply + 1] = is_ready and 1 or 0
  reply[#reply + 1] = next_due and Format.integer(next_due - now) or ''
  reply[#reply + 1] = lease_expiry and Format.integer(lease_expiry - now) or ''
end

local latest_registration = redis.call('ZREVRANGEBYSCORE', Key.queues, '+inf', '-inf', 'WITHSCORES', 'LIMIT', 0, 1)[2]
reply[#reply + 1] = redis.call('ZCARD', Key.queues) .. ' ' .. (latest_registration or '')
return reply
