--! keys: meta parents children untold leaving
--! args: ...2
--! flags: allow-oom
--! returns: 1
-- Records that children were notified. The arguments are pairs of parent and child.
--@include lib/now
--@include dependencies/parent_record
--@include dependencies/only_children
--@include lib/permissions
check_permissions(meta, MOVE_COMMANDS)
local parsed, ids, new_members = {}, {}, {}
for offset = 1, #ARGV, 2 do
  if parsed[ARGV[offset]] == nil then ids[#ids + 1] = ARGV[offset] end
  parsed[ARGV[offset]] = false
end
-- Most parents have the same record, and this script changes none, so each text is parsed once.
local parent_by_text, stored_ids = {}, {}
for index, text in ipairs(read('HMGET', parents, ids)) do
  if text then
    parent_by_text[text] = parent_by_text[text] or parse_parent(text)
    parsed[ids[index]] = parent_by_text[text]
    stored_ids[#stored_ids + 1] = ids[index]
  end
end
local only_child, old_members, fully_notified = read_only_children(stored_ids), {}, {}
for offset = 1, #ARGV, 2 do
  local id, child = ARGV[offset], ARGV[offset + 1]
  local parent = parsed[id]
  if parent and only_child[id] == id .. ' a' .. child and not string.find(parent.marks, '[gx]') then
    old_members[#old_members + 1], fully_notified[#fully_notified + 1] = only_child[id], id
    add(new_members, '0', id .. ' b' .. child)
    parsed[id] = false
  elseif parent then
    -- If a replay has resolved the parent meanwhile, the child may only know of the failure, so advance by one letter.
    local was_unnotified = redis.call('ZREM', children, id .. ' a' .. child) == 1
    if was_unnotified then
      add(new_members, 0, id .. ' b' .. child)
    elseif has_mark(parent, 'g') then
      local knew_of_failure = redis.call('ZREM', children, id .. ' b' .. child) == 1
      if knew_of_failure then add(new_members, 0, id .. ' c' .. child) end
    end
  end
end
write('ZREM', children, old_members)
write('ZADD', children, new_members)
for _, id in ipairs(ids) do
  -- A deleted parent stays in `untold`, so that dependency_due deletes its data.
  if parsed[id] and not has_mark(parsed[id], 'x') and #unnotified_children(id, parsed[id], 1) == 0 then
    fully_notified[#fully_notified + 1] = id
  end
end
write('ZREM', untold, fully_notified)
return 1
