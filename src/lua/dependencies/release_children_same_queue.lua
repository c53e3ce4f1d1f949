--@include lib/check_claim_keys
-- Releases children in the parent's own queue in the script that completes the parent, without a notification.
--@include dependencies/release_child
local SAME_QUEUE_MAX = 100

-- `finished` holds the ids of completed parents. The client notifies any children that this function does not reach.
local function release_same_queue(finished)
  local members, member_parents, member_children, wait_entries = {}, {}, {}, {}
  for _, id in ipairs(finished) do
    if #members >= SAME_QUEUE_MAX then break end
    -- The letter a marks the children that have not been notified. A member is `<parent> a<child queue>/<child id>`.
    for _, member in ipairs(child_members(id, 'a', 'b', SAME_QUEUE_MAX - #members)) do
      local child_queue, child_id = string.match(string.sub(member, #id + 3), '^(.*)/([^/]*)$')
      if child_queue == queue then
        local position = #members + 1
        members[position], member_parents[position], member_children[position] = member, id, child_id
      end
    end
  end
  if #members == 0 then return end
  for index, text in ipairs(read('HMGET', waits, member_children)) do
    local id = member_children[index]
    if text and not wait_entries[id] then wait_entries[id] = index_parents(id, text) end
  end
  local notified, new_members, parent_ids, waiting = {}, {}, {}, {}
  for index, id in ipairs(member_children) do
    local was_pending = redis.call('ZREM', open_parents, id .. ' ' .. queue .. '/' .. member_parents[index]) == 1
    if was_pending then
      notified[#notified + 1] = members[index]
      add(new_members, 0, member_parents[index] .. ' b' .. queue .. '/' .. id)
      parent_ids[#parent_ids + 1] = member_parents[index]
      waiting[#parent_ids] = id
    end
  end
  if #parent_ids == 0 then return end
  write('ZREM', children, notified)
  write('ZADD', children, new_members)
  record_pinned_parents(waiting, parent_ids)
  local released_ids = {}
  for _, id in ipairs(waiting) do
    if wait_entries[id] then
      local is_resolved = try_release(id, wait_entries[id])
      if is_resolved then released_ids[#released_ids + 1] = id end
    end
    wait_entries[id] = nil
  end
  write('HDEL', waits, released_ids)
  write('ZREM', questions, released_ids)
  if #released_ids > 0 then
    has_secondary_sets, has_ready = true, true
  end
end

-- Handles completed parents whose children are not all inline. `parent_texts` holds their entries in `parents`, by id.
local function complete_indexed_parents(ids, parent_texts, is_retained)
  local parsed, records, times, pinned = {}, {}, {}, {}
  for _, id in ipairs(ids) do
    local parent = parse_parent(parent_texts[id])
    index_family(id, parent)
    parent.state, parent.replayed, parsed[id] = 'C', '', parent
    if not is_retained then
      mark(parent, 't')
      add(pinned, now_text, id)
    end
    add(records, id, format_parent(parent))
  end
  write('HSET', parents, records)
  release_same_queue(ids)
  for _, id in ipairs(ids) do
    if report_finished(id, parsed[id]) then add(times, now_text, id) end
  end
  write('ZADD', untold, times)
  write('ZADD', leaving, pinned)
end
