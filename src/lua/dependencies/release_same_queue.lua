-- Releases children in the parent's own queue in the script that completes the parent, which saves a notification.
-- The first half handles dependencies in `Key.children`, and the second half inline dependencies (see
-- parent_record.lua).
--
-- An inline dependency is stored in the records of its jobs, and not in the sorted sets. A pinned parent is retained
-- only until its children finish.
--@include lib/check_claim_keys dependencies/release_child

local SAME_QUEUE_MAX = 100

-- `finished` holds the ids of completed parents. The client notifies any children that this function does not reach.
local function release_same_queue(finished)
  local members, member_parents, member_children, child_records = {}, {}, {}, {}
  for _, id in ipairs(finished) do
    if #members >= SAME_QUEUE_MAX then break end
    local unnotified = child_members(id, ChildStatus.UNNOTIFIED, ChildStatus.NOTIFIED, SAME_QUEUE_MAX - #members)
    for _, member in ipairs(unnotified) do
      local child_queue, child_id = string.match(ChildMember.child(member, id), '^(.*)/([^/]*)$')
      if child_queue == queue then
        local position = #members + 1
        members[position], member_parents[position], member_children[position] = member, id, child_id
      end
    end
  end
  if #members == 0 then return end
  for index, record in ipairs(batch_read('HMGET', Key.blocked_children, member_children)) do
    local id = member_children[index]
    if record and not child_records[id] then child_records[id] = index_parents(id, record) end
  end

  -- Mark each dependency as satisfied on both sides.
  local notified, new_members, parent_ids, waiting = {}, {}, {}, {}
  for index, id in ipairs(member_children) do
    local was_pending = redis.call('ZREM', Key.pending_parents, id .. ' ' .. queue .. '/' .. member_parents[index]) == 1
    if was_pending then
      notified[#notified + 1] = members[index]
      add_pair(new_members, 0, member_parents[index] .. ChildStatus.NOTIFIED .. queue .. '/' .. id)
      parent_ids[#parent_ids + 1] = member_parents[index]
      waiting[#parent_ids] = id
    end
  end
  if #parent_ids == 0 then return end
  batch_write('ZREM', Key.children, notified)
  batch_write('ZADD', Key.children, new_members)
  record_pinned_parents(waiting, parent_ids)

  -- Release the children that have no other pending parent.
  local released_ids = {}
  for _, id in ipairs(waiting) do
    if child_records[id] then
      local is_resolved = try_release(id, child_records[id])
      if is_resolved then released_ids[#released_ids + 1] = id end
    end
    child_records[id] = nil
  end
  batch_write('HDEL', Key.blocked_children, released_ids)
  batch_write('ZREM', Key.parent_polls, released_ids)
  if #released_ids > 0 then
    -- These flags of check_claim_keys.lua make the claim that follows in this call look for the released jobs.
    has_secondary_sets, has_ready = true, true
  end
end

-- Completes parents whose children are not all inline. `parent_records` maps their ids to their `ParentRecord`.
local function complete_indexed_parents(ids, parent_records, is_retained)
  local parsed, records, times, pinned = {}, {}, {}, {}
  for _, id in ipairs(ids) do
    local parent = parse_parent(parent_records[id])
    index_family(id, parent)
    parent.state, parent.replayed, parsed[id] = ParentState.COMPLETED, '', parent
    if not is_retained then
      set_flag(parent, ParentFlag.JOB_EXPIRED)
      add_pair(pinned, now_text, id)
    end
    add_pair(records, id, format_parent(parent))
  end
  batch_write('HSET', Key.parents, records)
  release_same_queue(ids)
  for _, id in ipairs(ids) do
    if report_finished(id, parsed[id]) then add_pair(times, now_text, id) end
  end
  batch_write('ZADD', Key.pending_notifications, times)
  batch_write('ZADD', Key.pinned_parents, pinned)
end

-- Releases inline children that have no pending parents. `waiting_children` comes from `read_inline_children`.
local function release_all(ids, waiting_children)
--@if topic
  for _, id in ipairs(ids) do
    release_waiting(id, waiting_children[id].record)
  end
--@else
  local runs, entries = {}, {}
  for _, id in ipairs(ids) do
    local record, sequence = waiting_children[id].record, waiting_children[id].sequence
    local _, _, _, priority, delay, run_at = ChildRecord.fields(record)
    if delay ~= '0' or run_at ~= ChildRecord.UNSET then
      release_waiting(id, record)
    else
      local was_waiting = redis.call('ZREM', Key.scheduled, Delayed.member(sequence, priority, id)) == 1
      if was_waiting then
        add_pair(runs, id, format_run(first_run({ sequence = sequence, run_at = now_text })))
        add_pair(entries, -priority, now_text .. sequence .. id)
        if move_feed then move_feed.add_move(id, FeedState.QUEUED) end
      end
    end
  end
  batch_write('HSET', Key.runs, runs)
  batch_write('ZADD', Key.ready, entries)
--@end
end

-- Returns the parsed records of those children that still wait for inline parents, by id.
local function read_inline_children(ids)
  local waiting_children = {}
  for index, record in ipairs(batch_read('HMGET', Key.blocked_children, ids)) do
    local sequence, inline = ChildRecord.sequence_and_inline_parents(record or '')
    if inline then waiting_children[ids[index]] = { record = record, sequence = sequence, inline = inline } end
  end
  return waiting_children
end

-- Returns the child's parents that are retained only for their children, each after a space. Returns nil while any
-- parent is pending. `finished` is the set of parents that just completed.
local function pinned_parents(child, finished, parent_records, is_retained)
  local pinned = ''
  for parent in string.gmatch(child.inline, '%S+') do
    local record = parent_records[parent] or ''
    -- @guard redis-child-waits-for-all-parents
    if not finished[parent] and not ParentRecord.is_completed(record) then return end
    if finished[parent] and not is_retained or ParentRecord.is_completed_and_expired(record) then
      pinned = pinned .. ' ' .. parent
    end
  end
  return pinned
end

-- Releases the children in `waiting_children` whose last parent has completed.
local function release_same_batch(waiting_children, finished, is_retained)
  local other_parents, parent_records, records, ready_ids, fully_released = {}, {}, {}, {}, {}
  local queue_prefix = queue .. '/'
  -- Read the parents that did not complete in this call. A child that has none needs no further check.
  for _, child in pairs(waiting_children) do
    local previous_count = #other_parents
    for id in string.gmatch(child.inline, '%S+') do
      if not finished[id] then other_parents[#other_parents + 1] = id end
    end
    if #other_parents == previous_count then child.pinned = is_retained and '' or ' ' .. child.inline end
  end
  for index, record in ipairs(batch_read('HMGET', Key.parents, other_parents)) do
    parent_records[other_parents[index]] = record
  end

  for id, child in pairs(waiting_children) do
    local pinned = child.pinned or pinned_parents(child, finished, parent_records, is_retained)
    if pinned then ready_ids[#ready_ids + 1] = id end
    -- A child with pinned parents stays in `Key.parent_polls`, so that polling still finds those parents.
    if pinned == '' then
      fully_released[#fully_released + 1] = id
    elseif pinned then
      add_pair(records, id, queue_prefix .. id .. pinned)
    end
  end

  if #ready_ids == 0 then return end
  release_all(ready_ids, waiting_children)
  batch_write('HSET', Key.released_children, records)
  batch_write('HDEL', Key.blocked_children, ready_ids)
  batch_write('ZREM', Key.parent_polls, fully_released)
  has_secondary_sets, has_ready = true, true
end
