--@include dependencies/release_children_same_queue
--@include dependencies/release_children_same_batch
-- As settle_kept.lua, where jobs have links. What is not kept at all comes here too, since a parent is kept, with its output.

-- Completed parents, by id what their records said. Those whose children were all stored with them, and wait, release these here; the others are given back.
local function end_together(texts, is_kept)
  local asked, seen, near_of, apart, ended, records = {}, {}, {}, {}, {}, {}
  for id, text in pairs(texts) do
    -- Of nearly all that have near children, nothing else is said.
    local near = string.match(text, '^%-n 0  (.+)$')
    if near then near_of[id] = near else apart[#apart + 1] = id end
    for child in string.gmatch(near or '', '%S+') do
      if not seen[child] then asked[#asked + 1], seen[child] = child, true end
    end
  end
  local found = waiting_together(asked)
  for id, near in pairs(near_of) do
    local is_near = found[near] ~= nil
    if not is_near then
      is_near = true
      for child in string.gmatch(near, '%S+') do is_near = is_near and found[child] ~= nil end
    end
    if is_near then
      ended[id] = true
      add(records, id, (is_kept and 'Cn 0  ' or 'Cnt 0  ') .. near)
    else
      apart[#apart + 1] = id
    end
  end
  write('HSET', parents, records)
  release_together(found, ended, is_kept)
  return apart
end

-- `texts` holds the entries of these jobs in `parents`, by id.
local function after_jobs_completed(ids, texts, is_kept)
  local ended, gone, over = {}, {}, {}
  for _, id in ipairs(ids) do
    local text = texts[id]
    local replayed = text and string.match(text, '^%S+ %S+ (%S+)')
    if replayed then make_good(replayed, id) end
    if text and string.find(text, '^.%l*n') then ended[id] = text
    else
      if text then over[#over + 1] = id end
      if not is_kept then gone[#gone + 1] = id end
    end
  end
  tell_all(ids, 'C')
  write('HDEL', parents, over)
  if next(ended) then
    local apart = end_together(ended, is_kept)
    if #apart > 0 then end_apart(apart, ended, is_kept) end
  end
  free_parents(ids)
  if #gone > 0 then delete_records(gone) end
end
