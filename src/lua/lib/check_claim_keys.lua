--@include lib/now
-- Checks the keys that a claim writes, so that a wrong type or a malformed counter fails the call before any write.
-- `defs` and `fifo` need no check, because a claim reads them first. Also notes which keys can be skipped later.
local SECONDARY_SETS = { scheduled, retrying, aside, deadlines }
-- Whether any of `SECONDARY_SETS` exists, and whether `ready` has members. Both are false in a plain FIFO queue.
local has_secondary_sets, has_ready = false, false

-- Returns fields of `meta`: whether the queue is paused (for a timed pause, its end time), the number of placeholders
-- in `fifo`, its limits, until when a client waits for results, and whether jobs have dependencies.
local function check_claim_keys()
  redis.call('ZCARD', leases)
  has_ready = redis.call('ZCARD', ready) > 0
  has_secondary_sets = redis.call('EXISTS', unpack(SECONDARY_SETS)) > 0
  if has_secondary_sets then
    for _, set in ipairs(SECONDARY_SETS) do
      redis.call('ZCARD', set)
    end
  end
  -- If all jobs wait in `fifo`, the first write goes to `run`, so a wrong type fails in time without this check.
  if has_secondary_sets or has_ready then redis.call('HLEN', run) end
  local pause, removed, orphans, limits_text, waited_until, has_dependencies =
    unpack(redis.call('HMGET', meta, 'paused', 'removed', 'orphans', 'limits', 'waited', 'linked'))
  local is_damaged = (removed and (#removed > 15 or not string.find(removed, '^%-?%d+$')))
    or (orphans and (#orphans > 15 or not string.find(orphans, '^%-?%d+$')))
  if is_damaged then error({ err = 'HOLDFAST_DAMAGED a counter of the queue is not a number' }) end
  -- See limits/pause_end.lua, which is not included because every call would pay for the closure.
  local pause_end = pause and tonumber(string.match(pause, ',(%d+)%]$') or '')
  local paused = pause and true
  if pause_end then paused = pause_end > now and pause_end end
  return paused, tonumber(removed or 0), limits_text, tonumber(waited_until or 0) or 0, has_dependencies
end
