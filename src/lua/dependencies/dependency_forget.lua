--! keys: meta keep keep_outputs parents children untold leaving
--! args: ...2
--! flags: allow-oom
--! returns: the number of dependencies removed; if it equals the per-call maximum, more may remain
-- Unregisters the children of these parents. Retention then removes the parents whose retention has expired.
-- Each id is followed by the number of its finished children. A parent with more children has a new one, and is
-- skipped. parent_record.lua lists the marks and the notification letters.
--@include lib/now
--@include dependencies/parent_record
--@include dependencies/only_children
--@include lib/permissions
local DEPENDENCIES_MAX = 1000
for _, set in ipairs({ keep, keep_outputs }) do
  redis.call('ZCARD', set)
end
check_permissions(meta, MOVE_COMMANDS)
local ids, members, forgotten, deleted, expired_jobs, expired_outputs = {}, {}, {}, {}, {}, {}
for offset = 1, #ARGV, 2 do
  ids[#ids + 1] = ARGV[offset]
end

-- Returns the next `limit` members of `children` to remove, or nil if the parent has gained a child.
local function unused_members(id, finished_count, limit)
  local page = child_members(id, 'a', 'd', limit)
  local count = #page < limit and #page or redis.call('ZLEXCOUNT', children, '[' .. id .. ' a', '(' .. id .. ' d')
  return count <= finished_count and page or nil
end

local function forget(id, parent)
  forgotten[#forgotten + 1] = id
  if has_mark(parent, 't') then add(expired_jobs, now_text, id) end
  if has_mark(parent, 'o') then add(expired_outputs, now_text, id) end
  if parent.replayed == '' then
    deleted[#deleted + 1] = id
  else
    parent.marks = ''
    save_parent(id, parent)
  end
end

-- Most parents are completed and expired, and have no further data. `forget` does not change such a parent.
local EXPIRED_TEXT = 'Cnt 0 '
local expired_parent, only_child = parse_parent(EXPIRED_TEXT), read_only_children(ids)
for index, text in ipairs(read('HMGET', parents, ids)) do
  local id, finished_count = ids[index], tonumber(ARGV[index * 2])
  local parent = text == EXPIRED_TEXT and expired_parent or parse_parent(text)
  local page = only_child[id] and parent.inline == '' and finished_count > 0 and { only_child[id] }
  index_children(id, parent)
  page = page or unused_members(id, finished_count, DEPENDENCIES_MAX - #members)
  for _, member in ipairs(page or {}) do
    members[#members + 1] = member
  end
  if #members == DEPENDENCIES_MAX then break end
  if page then forget(id, parent) end
end
write('ZREM', children, members)
write('ZADD', keep, expired_jobs)
write('ZADD', keep_outputs, expired_outputs)
write('HDEL', parents, deleted)
for _, set in ipairs({ untold, leaving }) do
  write('ZREM', set, forgotten)
end
return #members
