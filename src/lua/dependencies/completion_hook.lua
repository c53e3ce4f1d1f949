-- Updates dependencies after an ack has completed jobs. A child (a job that waits for a completed job) in the same
-- queue is released at once. Other children are reported in the reply, and the client notifies them.
--
-- `parent_records` maps job ids to their `ParentRecord`. `is_retained` is false if the jobs' retention is 0. Such a job
-- is deleted, unless it has children: it is then pinned, which means stored until they have finished.
--@include lib/check_claim_keys jobs/ack/finish dependencies/release_inline dependencies/read_children

-- A trigger is a child that is not a job, such as a hook. This fast path completes the parents whose only child is a
-- trigger, and removes them from `parent_records`.
local function complete_trigger_parents(ids, parent_records, is_retained)
  local candidate_ids, parent_fields, due_now = {}, {}, {}
  for _, id in ipairs(ids) do
    if parent_records[id] == ParentRecord.UNFINISHED then candidate_ids[#candidate_ids + 1] = id end
  end
  local only_child = read_only_children(candidate_ids)
  for _, id in ipairs(candidate_ids) do
    local member = only_child[id]
    if member and ChildMember.is_unnotified_trigger(member, id) and finished_report.children_left > 0 then
      table.insert(finished_report.parents, { id, ParentState.COMPLETED, ChildMember.child(member, id) })
      finished_report.children_left = finished_report.children_left - 1
      add_pair(parent_fields, id, is_retained and ParentRecord.COMPLETED or ParentRecord.COMPLETED_AND_EXPIRED)
      add_pair(due_now, now_text, id)
      parent_records[id] = nil
    end
  end
  batch_write('HSET', Key.parents, parent_fields)
  batch_write('ZADD', Key.pending_notifications, due_now)
  if not is_retained then batch_write('ZADD', Key.pinned_parents, due_now) end
end

-- Returns the dependencies of these parents whose child is in this queue and has not been notified.
local function find_same_queue_dependencies(parents)
  local FOUND_MAX = 100 -- keeps the ack short. The client notifies the other children
  local found = {}
  for id in pairs(parents) do
    if #found >= FOUND_MAX then break end
    for _, member in ipairs(child_members(id, ChildStatus.UNNOTIFIED, ChildStatus.NOTIFIED, FOUND_MAX - #found)) do
      local child_id = id_in_this_queue(ChildMember.child(member, id))
      if child_id then found[#found + 1] = { parent_id = id, child_id = child_id, member = member } end
    end
  end
  return found
end

-- Marks each dependency as satisfied, for both the child and the parent. Returns whether a child was released.
local function satisfy_dependencies(dependencies)
  local child_records = load_blocked_children(dependencies)
  local satisfied, notified_members = {}, {}
  for _, dependency in ipairs(dependencies) do
    local parent_id, child_id = dependency.parent_id, dependency.child_id
    local was_pending = redis.call('ZREM', Key.pending_parents, ParentMember.of(child_id, full_id(parent_id))) == 1
    if was_pending then
      satisfied[#satisfied + 1] = dependency
      add_pair(notified_members, Score.LEXICAL, parent_id .. ChildStatus.NOTIFIED .. full_id(child_id))
    end
  end
  batch_write('ZREM', Key.children, pluck(satisfied, 'member'))
  batch_write('ZADD', Key.children, notified_members)
  remember_expired_parents(satisfied)
  return release_unblocked(satisfied, child_records)
end

-- The general path, which finds the children in `Key.children`. Returns whether a child was released.
local function complete_other_parents(parent_records, is_retained)
  local parents, parent_fields, to_notify, to_pin = {}, {}, {}, {}
  for id, record in pairs(parent_records) do
    local parent = parse_parent(record)
    index_family(id, parent)
    parent.state, parent.replayed = ParentState.COMPLETED, ''
    if not is_retained then
      set_flag(parent, ParentFlag.JOB_EXPIRED)
      add_pair(to_pin, now_text, id)
    end
    add_pair(parent_fields, id, format_parent(parent))
    parents[id] = parent
  end
  batch_write('HSET', Key.parents, parent_fields)
  local dependencies = find_same_queue_dependencies(parents)
  local has_released = false
  if #dependencies > 0 then has_released = satisfy_dependencies(dependencies) end
  for id, parent in pairs(parents) do
    if report_finished(id, parent) then add_pair(to_notify, now_text, id) end
  end
  batch_write('ZADD', Key.pending_notifications, to_notify)
  batch_write('ZADD', Key.pinned_parents, to_pin)
  return has_released
end

local function after_jobs_completed(ids, parent_records, is_retained)
  local with_children, unused_record_ids, ids_to_delete = {}, {}, {}
  for _, id in ipairs(ids) do
    local record = parent_records[id]
    local replayed_id = record and ParentRecord.replayed_job(record)
    if replayed_id then resolve_by_replay(replayed_id, id) end
    if record and ParentRecord.has_children(record) then
      with_children[id] = record
    else
      if record then unused_record_ids[#unused_record_ids + 1] = id end
      if not is_retained then ids_to_delete[#ids_to_delete + 1] = id end
    end
  end
  batch_write('HDEL', Key.parents, unused_record_ids)

  -- Each path takes the parents that the paths before it have left in `with_children`.
  if next(with_children) then complete_trigger_parents(ids, with_children, is_retained) end
  local has_released_inline = false
  if next(with_children) then has_released_inline = inline_path.complete_parents(with_children, is_retained) end
  local has_released_other = false
  if next(with_children) then has_released_other = complete_other_parents(with_children, is_retained) end
  if has_released_inline or has_released_other then
    -- These flags of check_claim_keys.lua make the claim that follows the ack look for the released jobs.
    has_secondary_sets, has_ready = true, true
  end
  free_parents(ids)
  if #ids_to_delete > 0 then delete_records(ids_to_delete) end
end
