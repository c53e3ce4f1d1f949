-- Does one batch of a queue's maintenance. It promotes due jobs, applies retention to jobs and outputs, and deletes
-- expired throttle periods and the checkpoints of deleted jobs. A follow-up is a debounced job that waits for another
-- job, the owner of its deduplication key, to finish.
--
--! keys: JOB_KEYS throttles
--! args:
--!   limit  the most jobs and outputs to remove
--! returns:
--!   counts               three values: jobs removed, outputs removed and jobs promoted
--!   has_more             1 if more work is due
--!   has_passed_deadline  1 if a waiting job is past its deadline
--!   has_parked           1 if claims have set runnable jobs aside in `Key.parked`
--!   is_keyed             1 if the queue indexes jobs by concurrency key, and so needs key_maintain
--!   has_released         1 if a follow-up was released, else absent
--! flags: allow-oom
--@include lib/now lib/batch jobs/waiting/promote_due jobs/ack/finish lib/check_keys lib/permissions limits/pause_end
--@include deduplication/free_keys

local PROMOTE_MAX, THROTTLES_MAX = 500, 500

-- Removes up to `limit` expired throttle periods, and returns whether more have expired.
local function expire_throttles(limit)
  local expired = redis.call('ZRANGEBYSCORE', Key.throttles, '-inf', now, 'LIMIT', 0, limit)
  batch_write('HDEL', Key.dedupe, expired)
  batch_write('ZREM', Key.throttles, expired)
  return #expired >= limit
end

-- Releases follow-ups whose owner was deleted by hand, because no script would ever finish that owner. It checks one
-- page of the jobs that wait with the score `Time.NEVER`, which are at the end of `Key.scheduled`. The page rotates
-- with the time.
local function release_stranded_follow_ups()
  if redis.call('HEXISTS', Key.meta, Meta.FOLLOW_UP_COUNT) == 0 then return end
--@include lib/count_due
  local PAGE = 100
  local first_waiting_rank = count_due(Key.scheduled, Time.NEVER - 1)
  local ids, lost_owners = {}, {}
  local pages = math.ceil((redis.call('ZCARD', Key.scheduled) - first_waiting_rank) / PAGE)
  if pages == 0 then return end
  -- Maintenance runs at a fixed interval, so whole seconds could select the same pages forever.
  local page_start = first_waiting_rank + now_us % pages * PAGE
  for index, member in ipairs(redis.call('ZRANGE', Key.scheduled, page_start, page_start + PAGE - 1)) do
    ids[index] = Delayed.id(member) or ''
  end
  for _, field in ipairs(batch_read('HMGET', Key.dedupe, ids)) do
    local owner = field and Holders.owner(redis.call('HGET', Key.dedupe, field) or '')
    if owner then
      local is_deleted = redis.call('HEXISTS', Key.definitions, owner) == 0
      local is_lost = is_deleted or RunRecord.is_finished(redis.call('HGET', Key.runs, owner) or '')
      if is_lost then lost_owners[#lost_owners + 1] = owner end
    end
  end
  free_dedupe_keys(lost_owners)
end

--@if dependencies
-- Returns the jobs that have no children. A parent leaves the retention set `set` and is pinned until its children
-- have finished. `expiry_flag` is the `ParentFlag` that records what has expired.
local function without_parents(ids, set, expiry_flag)
  local childless_ids = {}
  for index, parent_record in ipairs(batch_read('HMGET', Key.parents, ids)) do
    if parent_record and has_flag(parse_parent(parent_record), ParentFlag.HAS_CHILDREN) then
      redis.call('ZREM', set, ids[index])
      pin_parent(ids[index], expiry_flag)
    else
      childless_ids[#childless_ids + 1] = ids[index]
    end
  end
  return childless_ids
end

--@end
local paused, _, limits_text = check_keys_and_read_meta()
if dedupe_state.exists then AssertType.sorted_set(Key.throttles) end
check_permissions(Key.meta, MOVE_COMMANDS)

-- Remove a timed pause that has ended.
if not paused and parse_pause_end(redis.call('HGET', Key.meta, Meta.PAUSE)) then
  redis.call('HDEL', Key.meta, Meta.PAUSE)
end
local promoted_count = promote_due(Key.scheduled, PROMOTE_MAX) + promote_due(Key.retrying, PROMOTE_MAX)

local expired_jobs = redis.call('ZRANGEBYSCORE', Key.job_expiry, '-inf', now, 'LIMIT', 0, limit)
--@if dependencies
if #expired_jobs > 0 then remove_finished(without_parents(expired_jobs, Key.job_expiry, ParentFlag.JOB_EXPIRED)) end
--@else
if #expired_jobs > 0 then remove_finished(expired_jobs) end
--@end
local remaining_limit = limit - #expired_jobs
local expired_outputs = {}
if remaining_limit > 0 then
  expired_outputs = redis.call('ZRANGEBYSCORE', Key.output_expiry, '-inf', now, 'LIMIT', 0, remaining_limit)
end
local outputs_to_delete = expired_outputs
--@if dependencies
outputs_to_delete = without_parents(expired_outputs, Key.output_expiry, ParentFlag.OUTPUT_EXPIRED)
--@end
batch_write('HDEL', Key.outputs, outputs_to_delete)
batch_write('ZREM', Key.output_expiry, outputs_to_delete)

local has_more = remaining_limit <= #expired_outputs
if redis.call('EXISTS', Key.step_index) == 1 then
  local has_more_checkpoints = get_step_store().sweep()
  has_more = has_more or has_more_checkpoints
end
if dedupe_state.exists then
  local has_more_throttles = expire_throttles(THROTTLES_MAX)
  has_more = has_more or has_more_throttles
  release_stranded_follow_ups()
end

local deadline = redis.call('ZRANGE', Key.deadlines, 0, 0, 'WITHSCORES')[2]
local has_passed_deadline, is_keyed = deadline and tonumber(deadline) <= now, Limits.is_keyed(limits_text or '')
return {
  #expired_jobs,
  #expired_outputs,
  promoted_count,
  has_more and 1 or 0,
  has_passed_deadline and 1 or 0,
  redis.call('EXISTS', Key.parked),
  is_keyed and 1 or 0,
  dedupe_state.has_released and 1 or nil,
}
