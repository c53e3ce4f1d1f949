-- The fast path for completing parent jobs whose dependencies are inline: the parent's record lists its children, and
-- each child's record lists its parents. Small graphs from one enqueue call are stored this way. A child is released
-- (queued or scheduled) when the records of all its parents say that they have completed.
--
-- The entry point is `complete_parents`, at the end. It passes two tables to the other functions:
-- - children: the id of a waiting child -> `{ record, sequence, parent_ids }`.
-- - completed: the id of a completed parent -> 'retained', or 'expired' if it is past its retention and is stored only
--   for its children.
--@include lib/move_hook dependencies/release_child

-- One table holds these functions, because the ack script is close to Lua's limit of 200 local variables.
local inline_path = {}

-- Returns, by id, those children that still wait for inline parents. `child_lists` maps parent ids to an `IdList`.
function inline_path.read_children(child_lists)
  local ids, is_listed, children = {}, {}, {}
  for _, child_list in pairs(child_lists) do
    for id in IdList.each(child_list) do
      if not is_listed[id] then ids[#ids + 1] = id end
      is_listed[id] = true
    end
  end
  for index, record in ipairs(batch_read('HMGET', Key.blocked_children, ids)) do
    local sequence, parent_list = ChildRecord.sequence_and_inline_parents(record or '')
    if parent_list then
      children[ids[index]] = { record = record, sequence = sequence, parent_ids = split_ids(parent_list) }
    end
  end
  return children
end

function inline_path.are_all_waiting(child_list, children)
  if children[child_list] then return true end -- a list of one id needs no splitting
  for id in IdList.each(child_list) do
    if not children[id] then return false end
  end
  return true
end

-- Adds those parents of the children that completed in earlier calls to `completed`.
function inline_path.add_earlier_parents(children, completed)
  local ids = {}
  for _, child in pairs(children) do
    for _, id in ipairs(child.parent_ids) do
      if not completed[id] then ids[#ids + 1] = id end
    end
  end
  for index, record in ipairs(batch_read('HMGET', Key.parents, ids)) do
    if record and ParentRecord.is_completed(record) then
      completed[ids[index]] = ParentRecord.is_completed_and_expired(record) and 'expired' or 'retained'
    end
  end
end

-- Returns whether all parents of a child have completed. If so, also returns the expired parents, each after a space.
function inline_path.check_parents(child, completed)
  local expired_parents = ''
  for _, id in ipairs(child.parent_ids) do
    -- @guard redis-child-waits-for-all-parents
    if not completed[id] then return false end
    if completed[id] == 'expired' then expired_parents = expired_parents .. ' ' .. id end
  end
  return true, expired_parents
end

-- Queues or schedules the children. Those that can run at once share their writes to `Key.ready`. A topic does not use
-- that set, so it releases each child separately.
function inline_path.release_in_bulk(ids, children)
--@if topic
  for _, id in ipairs(ids) do
    release_child(id, children[id].record)
  end
--@else
  local run_fields, ready_members = {}, {}
  for _, id in ipairs(ids) do
    local child = children[id]
    local priority, delay, run_at = ChildRecord.priority_and_timing(child.record)
    if delay ~= '0' or run_at ~= ChildRecord.UNSET then
      release_child(id, child.record)
    elseif redis.call('ZREM', Key.scheduled, Delayed.member(child.sequence, priority, id)) == 1 then
      add_pair(run_fields, id, format_run(first_run({ sequence = child.sequence, run_at = now_text })))
      add_pair(ready_members, -priority, now_text .. child.sequence .. id) -- the score and the `Entry`
      if move_feed then move_feed.add_move(id, FeedState.QUEUED) end -- for the job event feed
    end
  end
  batch_write('HSET', Key.runs, run_fields)
  batch_write('ZADD', Key.ready, ready_members)
--@end
end

-- Releases the children whose parents have all completed, and returns whether there were any.
function inline_path.release_unblocked(children, completed)
  local released_ids, ids_to_stop_polling, expired_parent_fields = {}, {}, {}
  for id, child in pairs(children) do
    local is_unblocked, expired_parents = inline_path.check_parents(child, completed)
    if is_unblocked then
      released_ids[#released_ids + 1] = id
      if expired_parents == '' then
        ids_to_stop_polling[#ids_to_stop_polling + 1] = id
      else
        -- The child deletes these parents when it finishes. In case it does not, it stays in `Key.parent_polls`, the
        -- children that maintenance checks periodically.
        add_pair(expired_parent_fields, id, full_id(id) .. expired_parents)
      end
    end
  end
  inline_path.release_in_bulk(released_ids, children)
  batch_write('HSET', Key.released_children, expired_parent_fields)
  batch_write('HDEL', Key.blocked_children, released_ids)
  batch_write('ZREM', Key.parent_polls, ids_to_stop_polling)
  return #released_ids > 0
end

-- Completes the parents whose children are all inline and still waiting, and removes them from `parent_records`, a map
-- from id to `ParentRecord`. Returns whether a child was released.
function inline_path.complete_parents(parent_records, is_retained)
  if not next(parent_records) then return false end
  local child_lists = {}
  for id, record in pairs(parent_records) do
    child_lists[id] = ParentRecord.inline_children_if_new(record) -- nil unless the record is still as enqueued
  end
  local children = inline_path.read_children(child_lists)

  local completed, parent_fields = {}, {}
  local completed_record = is_retained and ParentRecord.COMPLETED or ParentRecord.COMPLETED_AND_EXPIRED
  for id, child_list in pairs(child_lists) do
    if inline_path.are_all_waiting(child_list, children) then
      completed[id] = is_retained and 'retained' or 'expired'
      add_pair(parent_fields, id, completed_record .. ' ' .. child_list)
      parent_records[id] = nil
    end
  end
  batch_write('HSET', Key.parents, parent_fields)
  inline_path.add_earlier_parents(children, completed)
  return inline_path.release_unblocked(children, completed)
end
