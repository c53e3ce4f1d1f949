-- Notifies children (jobs that wait for other jobs) of the outcome of a parent:
-- - Completed: the dependency is satisfied. A child that waits for no other parent is released (queued or scheduled).
-- - Failed: the child's policy says whether that satisfies the dependency, cancels the child, or lets it wait for a
--   replay, which runs the parent again.
-- - Missing: the child is dead-lettered once the parent has been missing for `lost_after_ms`.
--
--! keys: JOB_KEYS
--! args:
--!   lost_after_ms  how long a parent may be missing before its child is dead-lettered
--! args per notification:
--!   child                   the child's id
--!   parent                  the parent's full id
--!   outcome                 a `ParentOutcome`. The other arguments are empty if the parent completed
--!   cancelled_retention_ms  how long to retain the child if it is cancelled
--!   dead_retention_ms       how long to retain the child if it is dead-lettered
--!   error_code              the code of that dead letter
--!   failure                 the failure to record, as JSON
--! returns: a `NotifyCode` per notification, then any `ReplySuffix`
--! flags: allow-oom

local bulk = require('lib/bulk')
local clock = require('lib/clock')
local finishing = require('lib/finishing')
local permissions = require('lib/permissions')
local free_keys = require('deduplication/free_keys')
local parent_side = require('dependencies/parent_side')
local release_child = require('dependencies/release_child')
local finish = require('jobs/ack/finish')
local add_waiting = require('jobs/waiting/add_waiting')
local remove_waiting = require('jobs/waiting/remove_waiting')
local owner_retention = require('maintenance/owner_retention')

local function read_notifications()
  local notifications = {}
  for first = args_read + 1, #ARGV, ArgCount.NOTIFICATION do
    local child_id, parent, outcome, cancelled_retention_ms, dead_retention_ms, error_code, failure =
      unpack(ARGV, first, first + ArgCount.NOTIFICATION - 1)
    notifications[#notifications + 1] = {
      child_id = child_id,
      parent_id = parent_side.id_in_this_queue(parent), -- nil for a parent in another queue
      pending_member = ParentMember.of(child_id, parent),
      outcome = outcome,
      retention_ms = outcome == ParentOutcome.MISSING and dead_retention_ms or cancelled_retention_ms,
      error_code = error_code,
      failure = failure,
      code = NotifyCode.GONE, -- the reply, unless the child turns out to be waiting
    }
  end
  return notifications
end

-- Dead-letters the child of a missing parent, or cancels the child of a failed parent. Returns a `NotifyCode`.
local function finish_child(queue, notification, priority)
  local id, is_dead = notification.child_id, notification.outcome == ParentOutcome.MISSING
  local header = release_child.waiting_header(id, priority)
  if not header then return NotifyCode.GONE end
  remove_waiting.remove(id, header, nil) -- nil: no run record, because the child has never run
  redis.call('HSET', Key.failures, id, notification.failure)
  local final = { set = Key.cancelled, state = RunState.CANCELLED, code = '' }
  if is_dead then final = { set = Key.dlq, state = RunState.DEAD, code = notification.error_code } end
  final.retention_ms = owner_retention.raise(id, is_dead and 'dead' or 'cancelled', notification.retention_ms)
  finish.finish_job(queue, id, add_waiting.first_run(header), final)
  return is_dead and NotifyCode.DEAD or NotifyCode.CANCELLED
end

-- Handles a parent that is missing, or that failed while the child needs it to complete. Returns a `NotifyCode`.
local function notify_failure(queue, notification)
  local id, outcome = notification.child_id, notification.outcome
  -- Read the record again, because an earlier notification of this call may have changed or deleted it.
  local polls, policy, missing_since, priority, delay, run_at =
    ChildRecord.fields(redis.call('HGET', Key.blocked_children, id) or '')
  if not polls then return NotifyCode.GONE end
  local is_pending = redis.call('ZSCORE', Key.pending_parents, notification.pending_member)
  local waits_for_replay = outcome == ParentOutcome.FAILED and policy == OnParentFailure.WAIT
  if not is_pending or waits_for_replay then return NotifyCode.STILL_BLOCKED end
  if outcome == ParentOutcome.MISSING then
    if missing_since == ChildRecord.UNSET then missing_since = clock.now_text end
    if clock.now - missing_since < tonumber(lost_after_ms) then
      local new_record = table.concat({ polls, policy, missing_since, priority, delay, run_at }, ' ')
      redis.call('HSET', Key.blocked_children, id, new_record)
      return NotifyCode.STILL_BLOCKED
    end
  end
  return finish_child(queue, notification, priority)
end

local function is_satisfied(outcome, child_record)
  if outcome == ParentOutcome.FAILED then return ChildRecord.runs_after_failure(child_record) end
  return outcome == ParentOutcome.COMPLETED
end

-- Applies the notifications that do not satisfy their dependency, in order. Returns the other notifications, and the
-- set of children that were cancelled or dead-lettered.
local function apply_failures(queue, notifications, child_records)
  local satisfied, is_finished = {}, {}
  for _, notification in ipairs(notifications) do
    local id = notification.child_id
    if child_records[id] and is_satisfied(notification.outcome, child_records[id]) then
      satisfied[#satisfied + 1] = notification
      if not is_finished[id] then notification.code = NotifyCode.STILL_BLOCKED end
    elseif child_records[id] then
      notification.code = notify_failure(queue, notification)
      local has_finished = notification.code == NotifyCode.CANCELLED or notification.code == NotifyCode.DEAD
      if has_finished then is_finished[id] = true end
    end
  end
  return satisfied, is_finished
end

-- Removes the satisfied dependencies, and releases the children that have no others.
local function apply_satisfied(queue, satisfied, child_records, is_finished)
  local in_this_queue, in_reverse_order = {}, {}
  for _, notification in ipairs(satisfied) do
    if notification.parent_id then in_this_queue[#in_this_queue + 1] = notification end
  end
  -- `release_unblocked` sets the code of the first notification that it sees for a child. The reply must report the
  -- release at the child's last notification, so reverse them.
  for index = #satisfied, 1, -1 do
    if not is_finished[satisfied[index].child_id] then in_reverse_order[#in_reverse_order + 1] = satisfied[index] end
  end
  bulk.write('ZREM', Key.pending_parents, release_child.pluck(satisfied, 'pending_member'))
  -- This lets the last child to finish delete a parent past its retention.
  release_child.remember_expired_parents(in_this_queue)
  release_child.release_unblocked(queue, in_reverse_order, child_records)
end

-- Redis does not roll back a script that fails, so these checks come before the first write.
local queue = finishing.open_queue()
permissions.check(Key.meta, permissions.MOVE_COMMANDS)

local notifications = read_notifications()
local child_records = release_child.load_blocked_children(notifications)
local satisfied, is_finished = apply_failures(queue, notifications, child_records)
apply_satisfied(queue, satisfied, child_records, is_finished)
return finishing.reply(table.concat(release_child.pluck(notifications, 'code')) .. free_keys.released_suffix(queue))
