--@include settle_kept
--@include link_near
--@include link_together
-- As settle_kept.lua, where jobs have links. What is not kept at all comes here too, since a parent is kept, with its output.
local settle_records = settle_kept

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

settle_kept = function()
  local is_kept, before, asked, texts = ARGV[args_read + 1] ~= '0', #completed_leases, {}, {}
  for index = 1, tonumber(ARGV[args_read + 3]) do asked[index] = ARGV[args_read + index * 4] end
  for index, text in ipairs(read('HMGET', parents, asked)) do
    texts[asked[index]] = text
    local has_children = string.find(text or '', '^.%l*n')
    unkept[asked[index]] = not is_kept and not has_children
    -- With keepResult: 0 the output is stored only for children to read.
    if not has_children and ARGV[args_read + 2] == '0' then ARGV[args_read + 3 + index * 4] = '' end
  end
  if not is_kept then ARGV[args_read + 1] = '' end
  settle_records()
  local ids, ended, gone, over = {}, {}, {}, {}
  for index = before + 1, #completed_leases do
    local id = completed_leases[index]
    local text = texts[id]
    ids[#ids + 1] = id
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
  if #gone > 0 then forget_columns(gone) end
end
