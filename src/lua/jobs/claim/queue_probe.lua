--! keys: lanes ...8
--! args:
--! flags: no-writes
--! returns: per queue: 1 if a claim has work now, ms until a job is due or a pause ends or empty, ms until the first lease expires or empty; at the end, the registry version
-- Checks many queues on one server in one call. Each queue has eight keys: meta, fifo, ready, scheduled, retrying,
-- leases, deadlines, parked.
--
-- A paused queue has no work. A passed deadline counts as work, because the next claim dead-letters the job. The
-- registry version changes whenever a queue is added to the registry.
--@include lib/now
--@include lib/never
--@include limits/pause_end
local function first(key)
  local at = redis.call('ZRANGE', key, 0, 0, 'WITHSCORES')[2]
  return at ~= NEVER and tonumber(at)
end
local found = {}
for at = 2, #KEYS, 8 do
  local pause = redis.call('HGET', KEYS[at], 'paused')
  local is_paused = is_pause_active(pause)
  local due, retry, lease, deadline = first(KEYS[at + 3]), first(KEYS[at + 4]), first(KEYS[at + 5]), first(KEYS[at + 6])
  local next_due = due and retry and math.min(due, retry) or due or retry
  if is_paused then next_due = pause_end_of(pause) end
  local has_due = next_due and next_due <= now or deadline and deadline <= now
  local is_ready = not is_paused and (redis.call('EXISTS', KEYS[at + 1], KEYS[at + 2], KEYS[at + 7]) > 0 or has_due)
  found[#found + 1] = is_ready and 1 or 0
  found[#found + 1] = next_due and string.format('%.0f', next_due - now) or ''
  found[#found + 1] = lease and string.format('%.0f', lease - now) or ''
end
local latest = redis.call('ZREVRANGEBYSCORE', lanes, '+inf', '-inf', 'WITHSCORES', 'LIMIT', 0, 1)[2]
found[#found + 1] = redis.call('ZCARD', lanes) .. ' ' .. (latest or '')
return found
