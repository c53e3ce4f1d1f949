--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed dedupe throttles failures
--!   terms history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked
--! args: limit
--! flags: allow-oom
--! returns: jobs pruned, outputs dropped, jobs promoted, then 1 or 0 each for: more retention work is due, a deadline
--!   has passed, jobs are parked, the queue is in keyed mode; then 1 if a follow-up was released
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
-- have finished. `expiry_mark` is the parent mark that records what has expired.
local function without_parents(ids, set, expiry_mark)
  local childless_ids = {}
  for index, parent_text in ipairs(read('HMGET', parents, ids)) do
    -- The mark n means that the job has children.
    if parent_text and has_mark(parse_parent(parent_text), 'n') then
      redis.call('ZREM', set, ids[index])
      pin_parent(ids[index], expiry_mark)
    else
      childless_ids[#childless_ids + 1] = ids[index]
    end
  end
  return childless_ids
end

--@end
local paused, _, limits_text = check_keys()
if dedupe_state.exists then redis.call('ZCARD', throttles) end
check_permissions(meta, MOVE_COMMANDS)
if not paused and parse_pause_end(redis.call('HGET', meta, 'paused')) then redis.call('HDEL', meta, 'paused') end
local promoted_count = promote_due(scheduled, 500) + promote_due(retrying, 500)
local expired_jobs = redis.call('ZRANGEBYSCORE', keep, '-inf', now, 'LIMIT', 0, limit)
--@if dependencies
if #expired_jobs > 0 then remove_finished(without_parents(expired_jobs, keep, 't')) end
--@else
if #expired_jobs > 0 then remove_finished(expired_jobs) end
--@end
local remaining_limit = limit - #expired_jobs
local expired_outputs = {}
if remaining_limit > 0 then
  expired_outputs = redis.call('ZRANGEBYSCORE', keep_outputs, '-inf', now, 'LIMIT', 0, remaining_limit)
end
local outputs_to_delete = expired_outputs
--@if dependencies
outputs_to_delete = without_parents(expired_outputs, keep_outputs, 'o')
--@end
write('HDEL', outputs, outputs_to_delete)
write('ZREM', keep_outputs, outputs_to_delete)
local has_more = remaining_limit <= #expired_outputs
if redis.call('EXISTS', stepped) == 1 then
  local has_more_checkpoints = checkpoint_store().sweep()
  has_more = has_more or has_more_checkpoints
end
if dedupe_state.exists then
  local has_more_throttles = expire_throttles(500)
  has_more = has_more or has_more_throttles
  release_stranded()
end
local deadline = redis.call('ZRANGE', deadlines, 0, 0, 'WITHSCORES')[2]
local has_passed_deadline, is_keyed = deadline and tonumber(deadline) <= now, string.sub(limits_text or '', -1) == 'k'
return {
  #expired_jobs,
  #expired_outputs,
  promoted_count,
  has_more and 1 or 0,
  has_passed_deadline and 1 or 0,
  redis.call('EXISTS', parked),
  is_keyed and 1 or 0,
  dedupe_state.has_released and 1 or nil,
}
