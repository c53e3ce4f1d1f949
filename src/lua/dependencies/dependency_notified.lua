--! keys: meta parents children untold leaving
--! args: ...2
--! flags: allow-oom
--! returns: 1
-- Records that children were notified. The arguments are pairs of parent and child.
--@include lib/now
--@include dependencies/parent_record
--@include lib/permissions
check_permissions(meta, MOVE_COMMANDS)
local parsed, ids, new_members = {}, {}, {}
for offset = 1, #ARGV, 2 do
  if parsed[ARGV[offset]] == nil then ids[#ids + 1] = ARGV[offset] end
  parsed[ARGV[offset]] = false
end
for index, text in ipairs(read('HMGET', parents, ids)) do
  parsed[ids[index]] = text and parse_parent(text)
end
for offset = 1, #ARGV, 2 do
  local id, child = ARGV[offset], ARGV[offset + 1]
  -- If a replay has resolved the parent meanwhile, the child may only know of the failure, so advance by one letter.
  if parsed[id] then
    local was_unnotified = redis.call('ZREM', children, id .. ' a' .. child) == 1
    if was_unnotified then
      add(new_members, 0, id .. ' b' .. child)
    elseif has_mark(parsed[id], 'g') then
      local knew_of_failure = redis.call('ZREM', children, id .. ' b' .. child) == 1
      if knew_of_failure then add(new_members, 0, id .. ' c' .. child) end
    end
  end
end
write('ZADD', children, new_members)
local fully_notified = {}
for _, id in ipairs(ids) do
  -- A deleted parent stays in `untold`, so that dependency_due deletes its data.
  if parsed[id] and not has_mark(parsed[id], 'x') and #unnotified_children(id, parsed[id], 1) == 0 then
    fully_notified[#fully_notified + 1] = id
  end
end
write('ZREM', untold, fully_notified)
return 1
