-- Notifies children that a parent has finished, and releases those that have no other pending parent.
--
--! keys: JOB_KEYS
--! args:
--!   queue          the children's queue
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
--@include dependencies/release_child lib/check_keys lib/permissions

check_keys_and_read_meta()
check_permissions(Key.meta, MOVE_COMMANDS)

-- Returns the arguments of the notification at this position.
local function notification(position)
  return unpack(
    ARGV, args_read + (position - 1) * ArgCount.NOTIFICATION + 1, args_read + position * ArgCount.NOTIFICATION
  )
end

-- By child: the position of the notification that cancelled or dead-lettered it.
local finished_by = {}

-- Handles a parent that is missing, or that failed while the child's policy is not to run anyway.
local function notify_failure(position)
  local id, parent, outcome, cancelled_retention_ms, dead_retention_ms, error_code, failure = notification(position)
  local polls, policy, missing_since, priority, delay, run_at =
    ChildRecord.fields(redis.call('HGET', Key.blocked_children, id) or '')
  if not polls then return NotifyCode.GONE end
  local is_pending = redis.call('ZSCORE', Key.pending_parents, id .. ' ' .. parent)
  local waits_for_replay = outcome == ParentOutcome.FAILED and policy == OnParentFailure.WAIT
  if not is_pending or waits_for_replay then return NotifyCode.STILL_BLOCKED end
  if outcome == ParentOutcome.MISSING then
    if missing_since == ChildRecord.UNSET then missing_since = now_text end
    if now - missing_since < tonumber(lost_after_ms) then
      redis.call(
        'HSET', Key.blocked_children, id, table.concat({ polls, policy, missing_since, priority, delay, run_at }, ' ')
      )
      return NotifyCode.STILL_BLOCKED
    end
  end
  local header = waiting_header(id, priority)
  if not header then return NotifyCode.GONE end
  finished_by[id] = position
  local code, retention_ms = NotifyCode.CANCELLED, cancelled_retention_ms
  if outcome == ParentOutcome.MISSING then
    code, retention_ms = NotifyCode.DEAD, dead_retention_ms
  end
  return finish_child(id, header, { retention_ms = retention_ms, code = error_code, failure = failure }, code)
end

local ids, child_records = {}, {}
for position = 1, (#ARGV - args_read) / ArgCount.NOTIFICATION do
  local id = notification(position)
  ids[position] = id
end
-- Some children list their parents in their own record. `index_parents` moves those into `Key.pending_parents`.
for index, record in ipairs(batch_read('HMGET', Key.blocked_children, ids)) do
  if record and not child_records[ids[index]] then child_records[ids[index]] = index_parents(ids[index], record) end
end

-- Remove the dependencies that are satisfied. `satisfied` has the positions of their notifications.
local codes, satisfied, members = {}, {}, {}
for position = 1, #ids do
  local id, parent, outcome = notification(position)
  local record = child_records[id]
  local runs_anyway = record and outcome == ParentOutcome.FAILED and ChildRecord.runs_after_failure(record)
  if record and (outcome == ParentOutcome.COMPLETED or runs_anyway) then
    satisfied[#satisfied + 1] = position
    members[#members + 1] = id .. ' ' .. parent
    codes[position] = NotifyCode.STILL_BLOCKED
  else
    codes[position] = record and notify_failure(position) or NotifyCode.GONE
  end
end
batch_write('ZREM', Key.pending_parents, members)

-- When a child finishes, it deletes its expired parents in this queue, so it must remember them.
local parent_ids, child_ids = {}, {}
local queue_prefix = queue .. '/'
for _, position in ipairs(satisfied) do
  local id, parent = notification(position)
  if string.sub(parent, 1, #queue_prefix) == queue_prefix then
    parent_ids[#parent_ids + 1] = string.sub(parent, #queue_prefix + 1)
    child_ids[#parent_ids] = id
  end
end
record_pinned_parents(child_ids, parent_ids)

-- A child can be notified of several parents in one call. It is checked once, at its last notification.
local is_checked, no_longer_waiting = {}, {}
for index = #satisfied, 1, -1 do
  local position = satisfied[index]
  local id = ids[position]
  if finished_by[id] then
    if finished_by[id] < position then codes[position] = NotifyCode.GONE end
  elseif not is_checked[id] then
    local code = try_release(id, child_records[id])
    if code then
      no_longer_waiting[#no_longer_waiting + 1] = id
      codes[position] = code
    end
  end
  is_checked[id] = true
end
batch_write('HDEL', Key.blocked_children, no_longer_waiting)
batch_write('ZREM', Key.parent_polls, no_longer_waiting)
return table.concat(codes) .. released_suffix()
