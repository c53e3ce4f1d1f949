--! keys: meta keep keep_outputs parents children untold leaving
--! args: ...2
--! flags: allow-oom
--! returns: the number of dependencies removed; if it equals the per-call maximum, more may remain
-- Unregisters the children of these parents. Retention then removes the parents whose retention has expired.
-- Each id is followed by the number of its finished children. A parent with more children has a new one, and is
-- skipped. parent_record.lua lists the marks and the notification letters.
--@include lib/now
--@include dependencies/parent_record
--@include lib/permissions
local DEPENDENCIES_MAX = 1000
for _, set in ipairs({ keep, keep_outputs }) do
  redis.call('ZCARD', set)
end
check_permissions(meta, MOVE_COMMANDS)
local count = 0
for offset = 1, #ARGV, 2 do
  local id = ARGV[offset]
  index_children(id, parse_parent(redis.call('HGET', parents, id)))
  local is_unused = redis.call('ZLEXCOUNT', children, '[' .. id .. ' a', '(' .. id .. ' d')
    <= tonumber(ARGV[offset + 1])
  local members = {}
  if is_unused and count < DEPENDENCIES_MAX then members = child_members(id, 'a', 'd', DEPENDENCIES_MAX - count) end
  write('ZREM', children, members)
  count = count + #members
  if is_unused and count < DEPENDENCIES_MAX then
    local parent = parse_parent(redis.call('HGET', parents, id))
    if has_mark(parent, 't') then redis.call('ZADD', keep, now_text, id) end
    if has_mark(parent, 'o') then redis.call('ZADD', keep_outputs, now_text, id) end
    if parent.replayed == '' then
      redis.call('HDEL', parents, id)
    else
      parent.marks = ''
      save_parent(id, parent)
    end
    for _, set in ipairs({ untold, leaving }) do
      redis.call('ZREM', set, id)
    end
  end
end
return count
