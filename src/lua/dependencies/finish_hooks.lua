--@include dependencies/resolve_by_replay
-- The hooks that jobs/ack/finish.lua calls in a queue with dependencies. When a parent finishes, it is marked for
-- notification and retained for its children.

-- Removes the waiting state of children that have finished.
local function drop_waits(ids)
  if redis.call('EXISTS', waits) == 0 then return end
  for index, text in ipairs(read('HMGET', waits, ids)) do
    local id = ids[index]
    if text then
      index_parents(id, text)
      redis.call('HDEL', waits, id)
      redis.call('ZREM', questions, id)
      write('ZREM', open_parents, pending_parent_members(id, CHUNK))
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
  redis.call('ZREM', children, id .. ' a' .. name, id .. ' b' .. name, id .. ' c' .. name)
  return #child_members(id, 'a', 'd', 1) > 0
end

-- Deletes the pinned parents of finished children. Parents in other queues are deleted later, when maintenance checks
-- the states of their children.
local function free_parents(ids)
  if redis.call('EXISTS', released) == 0 then return end
  local parent_ids, child_of, finished = {}, {}, {}
  for index, text in ipairs(read('HMGET', released, ids)) do
    if text then finished[#finished + 1] = ids[index] end
    for id in string.gmatch(text or '', ' (%S+)') do
      parent_ids[#parent_ids + 1] = id
      child_of[#parent_ids] = ids[index]
    end
  end
  if #finished == 0 then return end
  write('HDEL', released, finished)
  write('ZREM', questions, finished)
  local still_pinned, records, deletable = {}, {}, {}
  for index, text in ipairs(read('HMGET', parents, parent_ids)) do
    local id, child = parent_ids[index], child_of[index]
    -- Most parents have only this one child, so they need not be parsed. `Cnt` is completed, with children, and
    -- expired.
    local parent = text ~= 'Cnt 0  ' .. child and (still_pinned[id] or parse_parent(text))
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
    if parent.inline ~= '' then add(records, id, format_parent(parent)) end
  end
  write('HSET', parents, records)
  write('HDEL', parents, deletable)
  for _, set in ipairs({ untold, leaving }) do
    write('ZREM', set, deletable)
  end
  if #deletable == 0 then return end
  unindex_finished(deletable)
  delete_records(deletable)
end

-- Records that a job finished. Returns whether it has children.
local function finish_parent(id, text, state)
  local parent = parse_parent(text)
  if state == 'C' and parent.replayed ~= '' then resolve_by_replay(parent.replayed, id) end
  if not has_mark(parent, 'n') then
    redis.call('HDEL', parents, id)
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
  for index, text in ipairs(read('HMGET', parents, ids)) do
    local id, parent = ids[index], parse_parent(text)
    if text and has_mark(parent, 'n') then
      -- The children could no longer find the parent, so move the inline dependencies into the sets.
      index_family(id, parent)
      mark(parent, 'x')
      if parent.state == '-' then parent.state = 'K' end
      redis.call('ZREM', leaving, id)
      mark_for_notification(id, parent)
    elseif text then
      redis.call('HDEL', parents, id)
    end
  end
  drop_waits(ids)
  free_parents(ids)
end

local function before_job_finished(id, job, ending)
  record_finished(id, ending.state, job.attempts, ending.code)
  local text = redis.call('HGET', parents, id)
  drop_waits({ id })
  if not text then return end
  local has_children = finish_parent(id, text, ending.state)
  -- The job would be deleted at once, but its children still need it.
  if has_children and ending.keep_ms == '0' then
    ending.keep_ms = ''
    pin_parent(id, 't')
  end
end
