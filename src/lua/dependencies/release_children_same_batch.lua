--@include dependencies/release_child
-- Releases children that were enqueued in the same batch as all of their parents. Such jobs store each other's ids
-- inline, in their entries in `waits` and `parents`.

-- Releases children that have no pending parents. `waiting_children` holds the entry in `waits` and the sequence of
-- each.
local function release_all(ids, waiting_children)
--@if topic
  for _, id in ipairs(ids) do
    release_waiting(id, waiting_children[id].text)
  end
--@else
  local runs, entries = {}, {}
  for _, id in ipairs(ids) do
    local text, sequence = waiting_children[id].text, waiting_children[id].sequence
    local _, _, _, priority, delay, run_at = string.match(text, WAITS)
    if delay ~= '0' or run_at ~= '-' then
      release_waiting(id, text)
    else
      local was_waiting = redis.call('ZREM', scheduled, sequence .. priority .. ':' .. id) == 1
      if was_waiting then
        add(runs, id, format_run(first_run({ sequence = sequence, run_at = now_text })))
        add(entries, -priority, now_text .. sequence .. id)
        if move_feed then move_feed.add_move(id, 'Q') end
      end
    end
  end
  write('HSET', run, runs)
  write('ZADD', ready, entries)
--@end
end

-- Returns the parsed entries of those children that still wait for inline parents, by id.
local function read_inline_children(ids)
  local waiting_children = {}
  for index, text in ipairs(read('HMGET', waits, ids)) do
    local sequence, inline = string.match(text or '', INLINE_PARENTS)
    if inline then waiting_children[ids[index]] = { text = text, sequence = sequence, inline = inline } end
  end
  return waiting_children
end

-- Returns the child's pinned parents, or nil while any parent is pending.
-- `finished` has the parents that just completed.
local function pinned_parents(child, finished, parent_texts, is_retained)
  local pinned = ''
  for parent in string.gmatch(child.inline, '%S+') do
    local text = parent_texts[parent] or ''
    -- @guard redis-child-waits-for-all-parents
    if not finished[parent] and not string.find(text, '^C') then return end
    -- In a parent record, C means completed, and the mark t means that its retention has expired.
    if finished[parent] and not is_retained or string.find(text, '^C%l*t') then pinned = pinned .. ' ' .. parent end
  end
  return pinned
end

-- Releases the children in `waiting_children` whose last parent has completed.
local function release_same_batch(waiting_children, finished, is_retained)
  local other_parents, parent_texts, records, ready_ids, fully_released, queue_prefix = {}, {}, {}, {}, {}, queue .. '/'
  for _, child in pairs(waiting_children) do
    local previous_count = #other_parents
    for id in string.gmatch(child.inline, '%S+') do
      if not finished[id] then other_parents[#other_parents + 1] = id end
    end
    if #other_parents == previous_count then child.pinned = is_retained and '' or ' ' .. child.inline end
  end
  for index, text in ipairs(read('HMGET', parents, other_parents)) do
    parent_texts[other_parents[index]] = text
  end
  for id, child in pairs(waiting_children) do
    local pinned = child.pinned or pinned_parents(child, finished, parent_texts, is_retained)
    if pinned then ready_ids[#ready_ids + 1] = id end
    -- A child with pinned parents stays in `questions`, so that polling still finds those parents.
    if pinned == '' then
      fully_released[#fully_released + 1] = id
    elseif pinned then
      add(records, id, queue_prefix .. id .. pinned)
    end
  end
  if #ready_ids == 0 then return end
  release_all(ready_ids, waiting_children)
  write('HSET', released, records)
  write('HDEL', waits, ready_ids)
  write('ZREM', questions, fully_released)
  has_secondary_sets, has_ready = true, true
end
