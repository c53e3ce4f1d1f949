-- Records that children were notified of their parent's outcome. A parent leaves `Key.pending_notifications` when all
-- of its children have been notified.
--
--! keys: meta parents children pending_notifications pinned_parents
--! args per dependency:
--!   parent  the parent's id
--!   child   the child's full id
--! returns: 1
--! flags: allow-oom
--@include lib/now dependencies/parent_record dependencies/read_children lib/permissions

check_permissions(Key.meta, MOVE_COMMANDS)

-- Read each distinct parent. `parent_by_id` is false for a parent that is missing or needs no further work.
local parent_by_id, ids, new_members = {}, {}, {}
for offset = 1, #ARGV, 2 do
  if parent_by_id[ARGV[offset]] == nil then ids[#ids + 1] = ARGV[offset] end
  parent_by_id[ARGV[offset]] = false
end
-- Most parents have the same record, and this script changes none, so each record is parsed once.
local parent_by_record, stored_ids = {}, {}
for index, record in ipairs(batch_read('HMGET', Key.parents, ids)) do
  if record then
    parent_by_record[record] = parent_by_record[record] or parse_parent(record)
    parent_by_id[ids[index]] = parent_by_record[record]
    stored_ids[#stored_ids + 1] = ids[index]
  end
end

-- Advance the status of each child.
local only_child = read_only_children(stored_ids)
local old_members, fully_notified = {}, {}
for offset = 1, #ARGV, 2 do
  local id, child = ARGV[offset], ARGV[offset + 1]
  local parent = parent_by_id[id]
  local is_only_child = parent and only_child[id] == id .. ChildStatus.UNNOTIFIED .. child
  if
    is_only_child
    and not has_flag(parent, ParentFlag.RESOLVED_BY_REPLAY)
    and not has_flag(parent, ParentFlag.DELETED)
  then
    -- The common case needs no command of its own.
    old_members[#old_members + 1], fully_notified[#fully_notified + 1] = only_child[id], id
    add_pair(new_members, '0', id .. ChildStatus.NOTIFIED .. child)
    parent_by_id[id] = false
  elseif parent then
    -- If a replay has resolved the parent meanwhile, the child may only know of the failure, so advance one step only.
    local was_unnotified = redis.call('ZREM', Key.children, id .. ChildStatus.UNNOTIFIED .. child) == 1
    if was_unnotified then
      add_pair(new_members, 0, id .. ChildStatus.NOTIFIED .. child)
    elseif has_flag(parent, ParentFlag.RESOLVED_BY_REPLAY) then
      local knew_of_failure = redis.call('ZREM', Key.children, id .. ChildStatus.NOTIFIED .. child) == 1
      if knew_of_failure then add_pair(new_members, 0, id .. ChildStatus.NOTIFIED_OF_REPLAY .. child) end
    end
  end
end
batch_write('ZREM', Key.children, old_members)
batch_write('ZADD', Key.children, new_members)

for _, id in ipairs(ids) do
  -- A deleted parent stays in `Key.pending_notifications`, so that dependency_due deletes its data.
  local parent = parent_by_id[id]
  if parent and not has_flag(parent, ParentFlag.DELETED) and #unnotified_children(id, parent, 1) == 0 then
    fully_notified[#fully_notified + 1] = id
  end
end
batch_write('ZREM', Key.pending_notifications, fully_notified)
return 1
