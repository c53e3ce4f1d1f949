--@include lib/check_claim_keys
-- Releases children in the parent's own queue in the script that completes the parent, without a notification.
--@include dependencies/release_child
local SAME_QUEUE_MAX = 100

-- `finished` holds the ids of completed parents. The client notifies any children that this function does not reach.
local function release_same_queue(finished)
  local members, of_parent, of_child, texts = {}, {}, {}, {}
  for _, id in ipairs(finished) do
    if #members >= SAME_QUEUE_MAX then break end
    -- The letter a marks the children that have not been notified. A member is `<parent> a<child queue>/<child id>`.
    for _, member in ipairs(child_members(id, 'a', 'b', SAME_QUEUE_MAX - #members)) do
      local of_queue, own = string.match(string.sub(member, #id + 3), '^(.*)/([^/]*)$')
      if of_queue == queue then
        local place = #members + 1
        members[place], of_parent[place], of_child[place] = member, id, own
      end
    end
  end
  if #members == 0 then return end
  for index, text in ipairs(read('HMGET', waits, of_child)) do
    local id = of_child[index]
    if text and not texts[id] then texts[id] = index_parents(id, text) end
  end
  local notified, fresh, parent_ids, waiting = {}, {}, {}, {}
  for index, id in ipairs(of_child) do
    local was_pending = redis.call('ZREM', open_parents, id .. ' ' .. queue .. '/' .. of_parent[index]) == 1
    if was_pending then
      notified[#notified + 1] = members[index]
      add(fresh, 0, of_parent[index] .. ' b' .. queue .. '/' .. id)
      parent_ids[#parent_ids + 1] = of_parent[index]
      waiting[#parent_ids] = id
    end
  end
  if #parent_ids == 0 then return end
  write('ZREM', children, notified)
  write('ZADD', children, fresh)
  record_pinned_parents(waiting, parent_ids)
  local free = {}
  for _, id in ipairs(waiting) do
    if texts[id] then
      local is_resolved = try_release(id, texts[id])
      if is_resolved then free[#free + 1] = id end
    end
    texts[id] = nil
  end
  write('HDEL', waits, free)
  write('ZREM', questions, free)
  if #free > 0 then
    has_secondary_sets, has_ready = true, true
  end
end

-- Handles completed parents whose children are not all inline. `texts` holds their entries in `parents`, by id.
local function complete_indexed_parents(ids, texts, is_retained)
  local parsed, records, times, pinned = {}, {}, {}, {}
  for _, id in ipairs(ids) do
    local parent = parse_parent(texts[id])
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
    if #unnotified_children(id, parsed[id], 1) > 0 then
      add(times, now_text, id)
      report_finished(id, parsed[id])
    end
  end
  write('ZADD', untold, times)
  write('ZADD', leaving, pinned)
end
