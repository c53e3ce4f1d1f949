-- Releases, cancels or dead-letters a child, depending on how its parents finished.
-- It builds on parent_record.lua and child_record.lua, which finish_wrapper.lua includes.
--@include jobs/waiting/remove_waiting jobs/waiting/add_waiting jobs/ack/finish

-- Builds the header of a waiting child. Returns nil if the job no longer waits.
local function waiting_header(id, priority)
  local sequence = redis.call('ZSCORE', Key.waiting_index, id)
  if not sequence then return end
  local header = {
    sequence = Format.sequence(sequence),
    priority = priority,
    deadline = '',
    run_at = now_text,
    created = now_text,
  }
  return redis.call('ZSCORE', Key.scheduled, delayed_member(id, header)) == Time.NEVER and header or nil
end

-- Queues or schedules a child as if it had been enqueued now. Its definition is not read, because that includes the
-- payload.
local function release(id, header, delay, run_at)
  local due_at = run_at ~= ChildRecord.UNSET and tonumber(run_at) or now + delay
  redis.call('ZREM', Key.scheduled, delayed_member(id, header))
  header.run_at = Format.integer(due_at)
  redis.call('HSET', Key.runs, id, format_run(first_run(header)))
  if due_at > now then
    add_delayed(Key.scheduled, id, header, due_at)
  else
    add_ready(id, header, due_at)
  end
end

-- Records which parents are pinned: their retention has expired, and they are deleted when their children finish.
-- `parent_ids[i]` is a parent in this queue for which the child `ids[i]` no longer waits.
local function record_pinned_parents(ids, parent_ids)
  if #parent_ids == 0 then return end
  local stored_records = batch_read('HMGET', Key.released_children, ids)
  local new_records, fields = {}, {}
  for index, record in ipairs(batch_read('HMGET', Key.parents, parent_ids)) do
    local id = ids[index]
    if record and ParentRecord.is_finished_and_expired(record) then
      new_records[id] = (new_records[id] or stored_records[index] or queue .. '/' .. id) .. ' ' .. parent_ids[index]
    end
  end
  for id, record in pairs(new_records) do
    add_pair(fields, id, record)
  end
  batch_write('HSET', Key.released_children, fields)
end

-- Releases a child that has no pending parents. `record` is its `ChildRecord`. Returns a `NotifyCode`.
local function release_waiting(id, record)
  local _, _, _, priority, delay, run_at = ChildRecord.fields(record)
  local header = waiting_header(id, priority)
  if header then release(id, header, delay, run_at) end
  return header and NotifyCode.RELEASED or NotifyCode.GONE
end

-- Like `release_waiting`, but returns nil while the child still has a pending parent.
local function try_release(id, record)
  if pending_parent_members(id, 1)[1] then return end
  return release_waiting(id, record)
end

-- Cancels or dead-letters a child. `result` is the `NotifyCode` that says which, and is returned.
local function finish_child(id, header, notification, result)
  remove_waiting(id, header, nil)
  redis.call('HSET', Key.failures, id, notification.failure)
  local final = { set = Key.dlq, state = RunState.DEAD, code = notification.code }
  if result == NotifyCode.CANCELLED then final = { set = Key.cancelled, state = RunState.CANCELLED, code = '' } end
  final.retention_ms = notification.retention_ms
  finish(id, first_run(header), final)
  return result
end
