--@include lib/now
-- Checks the keys that a claim writes, so that a wrong type or a malformed counter fails the call before any write.
-- `defs` and `fifo` need no check, because a claim reads them first. Also notes which keys can be skipped later.
local LATER_SETS = { scheduled, retrying, aside, deadlines }
-- Whether any of LATER_SETS exists, and whether `ready` has members.
local has_later, has_ready = false, false

-- Returns fields of `meta`: whether the queue is paused (for a timed pause, its end time), the number of placeholders in
-- `fifo`, its limits, until when a client waits for results, and whether jobs have dependencies.
local function check_claim_keys()
  redis.call('ZCARD', leases)
  has_ready = redis.call('ZCARD', ready) > 0
  has_later = redis.call('EXISTS', unpack(LATER_SETS)) > 0
  if has_later then
    for _, set in ipairs(LATER_SETS) do redis.call('ZCARD', set) end
  end
  -- If all jobs wait in `fifo`, the first write goes to `run`, so a wrong type fails in time without this check.
  if has_later or has_ready then redis.call('HLEN', run) end
  local state = redis.call('HMGET', meta, 'paused', 'removed', 'orphans', 'limits', 'waited', 'linked')
  for at = 2, 3 do
    if state[at] and (#state[at] > 15 or not string.find(state[at], '^%-?%d+$')) then
      error({ err = 'HOLDFAST_DAMAGED a counter of the queue is not a number' })
    end
  end
  -- See limits/pause_end.lua, which is not included because every call would pay for the closure.
  local pause_end = state[1] and tonumber(string.match(state[1], ',(%d+)%]$') or '')
  return state[1] and (not pause_end or pause_end > now and pause_end), tonumber(state[2] or 0), state[4], tonumber(state[5] or 0) or 0, state[6]
end
