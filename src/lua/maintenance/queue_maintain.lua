--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed dedupe throttles failures terms history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked
--! args: limit
--! flags: allow-oom
--! returns: jobs pruned, outputs dropped, jobs promoted, then 1 or 0 each for: more retention work is due, a deadline has passed, jobs are parked, the queue is in keyed mode; then 1 if a follow-up was released
-- Applies retention to jobs and outputs, deletes orphaned checkpoints and expired throttle periods, and promotes due
-- jobs.
--@include lib/now
--@include lib/batch
--@include jobs/waiting/promote_due
--@include jobs/ack/finish
--@include lib/check_keys
--@include lib/permissions
--@include limits/pause_end
--@include deduplication/maintain_keys
--@if dependencies

-- Returns the jobs that have no children. A parent leaves the retention set `set` and is pinned until its children
-- have finished. `letter` is the parent mark that records what has expired.
local function without_parents(ids, set, letter)
  local free = {}
  for index, text in ipairs(read('HMGET', parents, ids)) do
    if text and has_mark(parse_parent(text), 'n') then
      redis.call('ZREM', set, ids[index])
      pin_parent(ids[index], letter)
    else
      free[#free + 1] = ids[index]
    end
  end
  return free
end

--@end
local paused, _, limits_text = check_keys()
if dedupe_state.exists then redis.call('ZCARD', throttles) end
check_permissions(meta, MOVE_COMMANDS)
if not paused and pause_end_of(redis.call('HGET', meta, 'paused')) then redis.call('HDEL', meta, 'paused') end
local promoted = promote_due(scheduled, 500) + promote_due(retrying, 500)
local gone = redis.call('ZRANGEBYSCORE', keep, '-inf', now, 'LIMIT', 0, limit)
--@if dependencies
if #gone > 0 then remove_finished(without_parents(gone, keep, 't')) end
--@else
if #gone > 0 then remove_finished(gone) end
--@end
local left = limit - #gone
local stale = left > 0 and redis.call('ZRANGEBYSCORE', keep_outputs, '-inf', now, 'LIMIT', 0, left) or {}
local dropped = stale
--@if dependencies
dropped = without_parents(stale, keep_outputs, 'o')
--@end
write('HDEL', outputs, dropped)
write('ZREM', keep_outputs, dropped)
local is_more = redis.call('EXISTS', stepped) == 1 and checkpoint_store().sweep() or left <= #stale
if dedupe_state.exists then
  is_more = expire_throttles(500) or is_more
  release_stranded()
end
local deadline = redis.call('ZRANGE', deadlines, 0, 0, 'WITHSCORES')[2]
return { #gone, #stale, promoted, is_more and 1 or 0, (deadline and tonumber(deadline) <= now) and 1 or 0, redis.call('EXISTS', parked), string.sub(limits_text or '', -1) == 'k' and 1 or 0, dedupe_state.has_released and 1 or nil }
