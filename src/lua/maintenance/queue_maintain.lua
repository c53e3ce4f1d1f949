-- Does one bounded batch of a queue's periodic maintenance. It makes due jobs runnable, deletes expired data, and tells
-- the caller which other maintenance scripts the queue needs.
--
--! keys: JOB_KEYS throttles
--! args:
--!   limit        the most jobs and outputs to remove
--!   prune_until  jobs and outputs that expire after this time remain
--! returns:
--!   counts               three values: jobs removed, outputs removed and delayed jobs made runnable
--!   has_more             1 if more work is due
--!   has_passed_deadline  1 if a waiting job is past its deadline
--!   has_parked           1 if claims have set runnable jobs aside in `Key.parked`
--!   is_keyed             1 if the queue indexes jobs by concurrency key, and so needs key_maintain
--!   has_released         1 if a job that waited for a deduplication key can now run
--!   has_sequences        1 if the queue needs sequence_maintain
--! flags: allow-oom

local bulk = require('lib/bulk')
local clock = require('lib/clock')
local count_due = require('lib/count_due')
local finishing = require('lib/finishing')
local permissions = require('lib/permissions')
local free_keys = require('deduplication/free_keys')
local promote_due = require('jobs/waiting/promote_due')
local queue_pause = require('limits/queue_pause')
local parent_side = Variant.DEPENDENCIES and require('dependencies/parent_side')

-- These bound the work of one call.
local PROMOTE_MAX = 500
local THROTTLES_MAX = 500
local BLOCKED_PAGE_SIZE = 100

-- Reads a sorted set whose scores are expiry times.
local function read_expired(set, max_count, latest)
  if max_count <= 0 then return {} end
  return redis.call('ZRANGEBYSCORE', set, '-inf', latest or clock.now, 'LIMIT', 0, max_count)
end

-- Returns the expired jobs in `set` whose data may be deleted, and the number of expired jobs that it has read.
local function pin_or_select_expired(set, max_count)
  local ids = read_expired(set, max_count, math.min(clock.now, prune_until))
  if not Variant.DEPENDENCIES then return ids, #ids end
  -- A parent (a job that others depend on) is pinned instead: it is deleted when its children have finished.
  local childless_ids = {}
  for index, parent_record in ipairs(bulk.read('HMGET', Key.parents, ids)) do
    if parent_record and parent_side.has_flag(parent_side.parse(parent_record), ParentFlag.HAS_CHILDREN) then
      redis.call('ZREM', set, ids[index])
      parent_side.pin(ids[index], set == Key.job_expiry and ParentFlag.JOB_EXPIRED or ParentFlag.OUTPUT_EXPIRED)
    else
      table.insert(childless_ids, ids[index])
    end
  end
  return childless_ids, #ids
end

local function expire_jobs(queue, max_count)
  local ids, expired_count = pin_or_select_expired(Key.job_expiry, max_count)
  if expired_count > 0 then require('jobs/ack/finish').remove_finished(queue, ids) end
  return expired_count
end

local function expire_outputs(max_count)
  local ids, expired_count = pin_or_select_expired(Key.output_expiry, max_count)
  if #ids > 0 then require('archive/trash').add_outputs(ids) end
  bulk.write('HDEL', Key.outputs, ids)
  bulk.write('ZREM', Key.output_expiry, ids)
  return expired_count
end

-- Frees the deduplication keys whose throttle period has ended. Returns whether there may be more.
local function expire_throttles()
  local fields = read_expired(Key.throttles, THROTTLES_MAX)
  bulk.write('HDEL', Key.dedupe, fields)
  bulk.write('ZREM', Key.throttles, fields)
  return #fields >= THROTTLES_MAX
end

-- Returns one page of the jobs that wait for other jobs. They are at the end of `Key.scheduled`, due at `Time.NEVER`.
local function sample_blocked_jobs()
  local first_rank = count_due.count(Key.scheduled, Time.NEVER - 1)
  local page_count = math.ceil((redis.call('ZCARD', Key.scheduled) - first_rank) / BLOCKED_PAGE_SIZE)
  if page_count == 0 then return {} end
  -- The clock's microseconds serve as a random number, so that repeated calls cover all pages.
  local page_start = first_rank + (clock.now_us % page_count) * BLOCKED_PAGE_SIZE
  local ids = {}
  for index, member in ipairs(redis.call('ZRANGE', Key.scheduled, page_start, page_start + BLOCKED_PAGE_SIZE - 1)) do
    ids[index] = Delayed.id(member) or ''
  end
  return ids
end

local function is_deleted_or_finished(id)
  if redis.call('HEXISTS', Key.definitions, id) == 0 then return true end
  return RunRecord.is_finished(redis.call('HGET', Key.runs, id) or '')
end

-- A follow-up is a debounced job that waits until another job, the owner of its deduplication key, has finished. If the
-- owner was deleted by hand, no other script would ever release the follow-up.
local function release_stranded_follow_ups(queue)
  if redis.call('HEXISTS', Key.meta, Meta.FOLLOW_UP_COUNT) == 0 then return end
  local lost_owners = {}
  -- `Key.dedupe` maps a job's id to its key, and that key to the jobs that hold it.
  for _, dedupe_key in ipairs(bulk.read('HMGET', Key.dedupe, sample_blocked_jobs())) do
    local owner = dedupe_key and Holders.owner(redis.call('HGET', Key.dedupe, dedupe_key) or '')
    if owner and is_deleted_or_finished(owner) then table.insert(lost_owners, owner) end
  end
  if #lost_owners > 0 then free_keys.free(queue, lost_owners) end
end

local queue = finishing.open_queue()
local uses_deduplication = queue.has_dedupe_keys
if uses_deduplication then AssertType.sorted_set(Key.throttles) end
permissions.check(Key.meta, permissions.MOVE_COMMANDS)

-- A timed pause stops applying at its end time, but its record remains until it is deleted here.
local has_timed_pause_ended = not queue.is_paused and queue_pause.end_time(redis.call('HGET', Key.meta, Meta.PAUSE))
if has_timed_pause_ended then redis.call('HDEL', Key.meta, Meta.PAUSE) end
local promoted_count = promote_due.promote(queue, PROMOTE_MAX)

local expired_job_count = expire_jobs(queue, tonumber(limit))
local expired_output_count = expire_outputs(limit - expired_job_count)
local has_reached_limit = expired_job_count + expired_output_count >= tonumber(limit)
local has_steps = redis.call('EXISTS', Key.step_index) == 1
if has_steps then require('steps/find_replayed').check_page() end
-- The sweep removes the checkpoints that deleted jobs have left behind.
local has_more_checkpoints = has_steps and require('steps/step_cleanup').sweep()
local has_more_throttles = uses_deduplication and expire_throttles()
if uses_deduplication then release_stranded_follow_ups(queue) end

local has_passed_deadline = #read_expired(Key.deadlines, 1) > 0
return finishing.reply({
  expired_job_count,
  expired_output_count,
  promoted_count,
  (has_reached_limit or has_more_checkpoints or has_more_throttles) and 1 or 0,
  has_passed_deadline and 1 or 0,
  redis.call('EXISTS', Key.parked),
  Limits.is_keyed(queue.limits_text or '') and 1 or 0,
  queue.has_released and 1 or 0,
  queue.has_sequences and 1 or 0,
})
