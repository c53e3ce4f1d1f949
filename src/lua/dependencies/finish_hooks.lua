-- The hooks that finish.lua calls in a queue with dependencies. A parent that finishes is marked for notification. If
-- retention would delete it, it is pinned instead: it stays until its children have finished.
-- It builds on parent_record.lua and child_record.lua, which finish_wrapper.lua includes.
--
-- An inline dependency is stored in the records of its jobs, and not in the sorted sets.
--@include dependencies/resolve_by_replay

-- Removes the waiting state of children that have finished.
local function delete_child_records(ids)
  if redis.call('EXISTS', Key.blocked_children) == 0 then return end
  for index, record in ipairs(batch_read('HMGET', Key.blocked_children, ids)) do
    local id = ids[index]
    if record then
      index_parents(id, record)
      redis.call('HDEL', Key.blocked_children, id)
      redis.call('ZREM', Key.parent_polls, id)
      batch_write('ZREM', Key.pending_parents, pending_parent_members(id, BATCH_CHUNK))
    end
  end
end

-- Removes a finished child from its parent. Returns whether the parent has other children.
local function remove_child(id, parent, child)
  if parent.inline ~= '' then
    local remaining = {}
    for other in string.gmatch(parent.inline, '%S+') do
      if other ~= child then remaining[#remaining + 1] = other end
    end
    parent.inline = table.concat(remaining, ' ')
    return parent.inline ~= ''
  end
  local name = queue .. '/' .. child
  redis.call(
    'ZREM', Key.children, id .. ChildStatus.UNNOTIFIED .. name, id .. ChildStatus.NOTIFIED .. name,
    id .. ChildStatus.NOTIFIED_OF_REPLAY .. name
  )
  return #child_members(id, ChildStatus.UNNOTIFIED, ChildStatus.END, 1) > 0
end

-- Deletes the pinned parents of finished children. Parents in other queues are deleted later, when maintenance checks
-- the states of their children.
local function free_parents(ids)
  if redis.call('EXISTS', Key.released_children) == 0 then return end
  local parent_ids, child_of, finished = {}, {}, {}
  for index, record in ipairs(batch_read('HMGET', Key.released_children, ids)) do
    if record then finished[#finished + 1] = ids[index] end
    -- The record is the child's full id, followed by its pinned parents.
    for id in string.gmatch(record or '', ' (%S+)') do
      parent_ids[#parent_ids + 1] = id
      child_of[#parent_ids] = ids[index]
    end
  end
  if #finished == 0 then return end
  batch_write('HDEL', Key.released_children, finished)
  batch_write('ZREM', Key.parent_polls, finished)

  local still_pinned, records, deletable = {}, {}, {}
  for index, record in ipairs(batch_read('HMGET', Key.parents, parent_ids)) do
    local id, child = parent_ids[index], child_of[index]
    -- Most parents have only this one inline child, so they need not be parsed.
    local parent = record ~= ParentRecord.COMPLETED_AND_EXPIRED .. ' ' .. child
      and (still_pinned[id] or parse_parent(record))
    local has_other_children = false
    if parent then has_other_children = remove_child(id, parent, child) end
    if has_other_children then
      still_pinned[id] = parent
    else
      still_pinned[id] = nil
      deletable[#deletable + 1] = id
    end
  end
  for id, parent in pairs(still_pinned) do
    if parent.inline ~= '' then add_pair(records, id, format_parent(parent)) end
  end

  batch_write('HSET', Key.parents, records)
  batch_write('HDEL', Key.parents, deletable)
  for _, set in ipairs({ Key.pending_notifications, Key.pinned_parents }) do
    batch_write('ZREM', set, deletable)
  end
  if #deletable == 0 then return end
  unindex_finished(deletable)
  delete_records(deletable)
end

-- Records that a job finished. Returns whether it has children.
local function finish_parent(id, record, state)
  local parent = parse_parent(record)
  if state == ParentState.COMPLETED and parent.replayed ~= '' then resolve_by_replay(parent.replayed, id) end
  if not has_flag(parent, ParentFlag.HAS_CHILDREN) then
    redis.call('HDEL', Key.parents, id)
    return false
  end
  index_children(id, parent)
  parent.state, parent.replayed = state, ''
  mark_for_notification(id, parent)
  return true
end

-- Runs before jobs are deleted. A parent is only deleted on request, and counts as cancelled if it had not finished.
local function before_jobs_deleted(ids)
  record_deleted(ids)
  for index, record in ipairs(batch_read('HMGET', Key.parents, ids)) do
    local id, parent = ids[index], parse_parent(record)
    if record and has_flag(parent, ParentFlag.HAS_CHILDREN) then
      -- The children could no longer find the parent, so move the inline dependencies into the sets.
      index_family(id, parent)
      set_flag(parent, ParentFlag.DELETED)
      if parent.state == ParentState.UNFINISHED then parent.state = ParentState.CANCELLED end
      redis.call('ZREM', Key.pinned_parents, id)
      mark_for_notification(id, parent)
    elseif record then
      redis.call('HDEL', Key.parents, id)
    end
  end
  delete_child_records(ids)
  free_parents(ids)
end

-- Runs before a job is cancelled or dead-lettered. It may extend the retention in `final` (see `finish`).
local function before_job_finished(id, job, final)
  record_finished(id, final.state, job.attempts, final.code)
  local record = redis.call('HGET', Key.parents, id)
  delete_child_records({ id })
  if not record then return end
  local has_children = finish_parent(id, record, final.state)
  -- The job would be deleted at once, but its children still need it.
  if has_children and final.retention_ms == '0' then
    final.retention_ms = ''
    pin_parent(id, ParentFlag.JOB_EXPIRED)
  end
end
