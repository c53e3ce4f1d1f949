-- Releases the children of parents that have just completed. ack_retained.lua calls `after_jobs_completed`.
--
-- Two common shapes have fast paths: a parent whose only child is a trigger (such as a hook), and a parent whose
-- children are inline (stored in its own record). Other parents are indexed: their children are in `Key.children`.
-- `parent_records` maps ids to their `ParentRecord`, and `is_retained` is false if the jobs' retention is 0.
-- `finished_parents` and `reported_count` collect the reply (see parent_record.lua).
--@include dependencies/release_same_queue dependencies/read_children

-- Releases the children of parents whose children are all inline and still waiting. Returns the ids of the other
-- parents.
local function complete_inline_parents(parent_records, is_retained)
  local child_ids, is_listed, children_by_parent, indexed_ids, finished, records = {}, {}, {}, {}, {}, {}
  for id, record in pairs(parent_records) do
    local child_list = ParentRecord.inline_children_if_new(record)
    if child_list then
      children_by_parent[id] = child_list
    else
      indexed_ids[#indexed_ids + 1] = id
    end
    for child in string.gmatch(child_list or '', '%S+') do
      if not is_listed[child] then
        child_ids[#child_ids + 1], is_listed[child] = child, true
      end
    end
  end

  local waiting_children = read_inline_children(child_ids)
  for id, child_list in pairs(children_by_parent) do
    -- A list of one child is just that child's id, so try it before splitting the list.
    local are_all_waiting = waiting_children[child_list] ~= nil
    if not are_all_waiting then
      are_all_waiting = true
      for child in string.gmatch(child_list, '%S+') do
        are_all_waiting = are_all_waiting and waiting_children[child] ~= nil
      end
    end
    if are_all_waiting then
      finished[id] = true
      add_pair(
        records, id,
        (is_retained and ParentRecord.COMPLETED .. ' ' or ParentRecord.COMPLETED_AND_EXPIRED .. ' ') .. child_list
      )
    else
      indexed_ids[#indexed_ids + 1] = id
    end
  end
  batch_write('HSET', Key.parents, records)
  release_same_batch(waiting_children, finished, is_retained)
  return indexed_ids
end

-- Completes the parents whose only child is a trigger, and removes them from `parent_records`. They release no job, so
-- they are only reported.
local function complete_trigger_parents(ids, parent_records, is_retained)
  local candidates, records, times = {}, {}, {}
  for _, id in ipairs(ids) do
    if parent_records[id] == ParentRecord.UNFINISHED then candidates[#candidates + 1] = id end
  end
  local only_child = read_only_children(candidates)
  for _, id in ipairs(candidates) do
    local member = only_child[id]
    if member and ChildMember.is_unnotified_trigger(member, id) and reported_count < REPORTED_MAX then
      parent_records[id] = nil
      finished_parents[#finished_parents + 1] = { id, ParentState.COMPLETED, ChildMember.child(member, id) }
      reported_count = reported_count + 1
      add_pair(records, id, is_retained and ParentRecord.COMPLETED or ParentRecord.COMPLETED_AND_EXPIRED)
      add_pair(times, now_text, id)
    end
  end
  batch_write('HSET', Key.parents, records)
  batch_write('ZADD', Key.pending_notifications, times)
  if not is_retained then batch_write('ZADD', Key.pinned_parents, times) end
end

-- A job with children stays stored for them. An unretained job without children is deleted.
local function after_jobs_completed(ids, parent_records, is_retained)
  local finished, unretained, childless = {}, {}, {}
  for _, id in ipairs(ids) do
    local record = parent_records[id]
    local replayed = record and ParentRecord.replayed_job(record)
    if replayed then resolve_by_replay(replayed, id) end
    if record and ParentRecord.has_children(record) then
      finished[id] = record
    else
      if record then childless[#childless + 1] = id end
      if not is_retained then unretained[#unretained + 1] = id end
    end
  end

  batch_write('HDEL', Key.parents, childless)
  if next(finished) then complete_trigger_parents(ids, finished, is_retained) end
  if next(finished) then
    local indexed_ids = complete_inline_parents(finished, is_retained)
    if #indexed_ids > 0 then complete_indexed_parents(indexed_ids, finished, is_retained) end
  end
  free_parents(ids)
  if #unretained > 0 then delete_records(unretained) end
end
