--@include dependencies/release_children_same_queue
--@include dependencies/release_children_same_batch
--@include dependencies/only_children
-- The hook that jobs/ack/ack_retained.lua calls after jobs complete in a queue with dependencies. This is where a
-- completed parent releases its children.

-- Releases the children of completed parents whose children are all inline and still waiting. `parent_texts` holds the
-- parents' entries by id. Returns the ids of all other parents.
local function complete_inline_parents(parent_texts, is_retained)
  local child_ids, is_listed, inline_of, indexed, finished, records = {}, {}, {}, {}, {}, {}
  for id, text in pairs(parent_texts) do
    -- Almost every parent with inline children has exactly this form.
    -- It means unfinished (-), has children (n), no checks, and not a replay.
    local inline = string.match(text, '^%-n 0  (.+)$')
    if inline then
      inline_of[id] = inline
    else
      indexed[#indexed + 1] = id
    end
    for child in string.gmatch(inline or '', '%S+') do
      if not is_listed[child] then
        child_ids[#child_ids + 1], is_listed[child] = child, true
      end
    end
  end
  local waiting_children = read_inline_children(child_ids)
  for id, inline in pairs(inline_of) do
    local is_inline = waiting_children[inline] ~= nil
    if not is_inline then
      is_inline = true
      for child in string.gmatch(inline, '%S+') do
        is_inline = is_inline and waiting_children[child] ~= nil
      end
    end
    if is_inline then
      finished[id] = true
      add(records, id, (is_retained and 'Cn 0  ' or 'Cnt 0  ') .. inline)
    else
      indexed[#indexed + 1] = id
    end
  end
  write('HSET', parents, records)
  release_same_batch(waiting_children, finished, is_retained)
  return indexed
end

-- Completes the parents whose only child is a trigger, and removes them from `parent_texts`. They release no job, so
-- they are only reported.
local function complete_trigger_parents(ids, parent_texts, is_retained)
  local candidates, records, times = {}, {}, {}
  for _, id in ipairs(ids) do
    -- Unfinished (-), has children (n), no checks, not a replay, and no inline children.
    if parent_texts[id] == '-n 0 ' then candidates[#candidates + 1] = id end
  end
  local only_child = read_only_children(candidates)
  for _, id in ipairs(candidates) do
    local member = only_child[id]
    if member and string.find(member, '^ a~', #id + 1) and reported_count < REPORTED_MAX then
      parent_texts[id] = nil
      finished_parents[#finished_parents + 1] = { id, 'C', string.sub(member, #id + 3) }
      reported_count = reported_count + 1
      add(records, id, is_retained and 'Cn 0 ' or 'Cnt 0 ')
      add(times, now_text, id)
    end
  end
  write('HSET', parents, records)
  write('ZADD', untold, times)
  if not is_retained then write('ZADD', leaving, times) end
end

-- `parent_texts` holds the entries of these jobs in `parents`, by id.
local function after_jobs_completed(ids, parent_texts, is_retained)
  local finished, unretained, childless = {}, {}, {}
  for _, id in ipairs(ids) do
    local text = parent_texts[id]
    -- The third field of a parent record is the job that this one replays. The mark n means that it has children.
    local replayed = text and string.match(text, '^%S+ %S+ (%S+)')
    if replayed then resolve_by_replay(replayed, id) end
    if text and string.find(text, '^.%l*n') then
      finished[id] = text
    else
      if text then childless[#childless + 1] = id end
      if not is_retained then unretained[#unretained + 1] = id end
    end
  end
  write('HDEL', parents, childless)
  if next(finished) then complete_trigger_parents(ids, finished, is_retained) end
  if next(finished) then
    local indexed = complete_inline_parents(finished, is_retained)
    if #indexed > 0 then complete_indexed_parents(indexed, finished, is_retained) end
  end
  free_parents(ids)
  if #unretained > 0 then delete_records(unretained) end
end
