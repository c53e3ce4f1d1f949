-- Records that children were notified of their parent job's outcome. A child's status is part of its member in
-- `Key.children`, so that member is replaced. A parent leaves `Key.pending_notifications` once all children know.
--
--! keys: meta parents children pending_notifications pinned_parents
--! args per dependency:
--!   parent  the parent's id
--!   child   the child's full id
--! returns: 1
--! flags: allow-oom
--@include lib/now dependencies/parent_record dependencies/read_children lib/permissions

-- Returns the distinct ids of the parents that exist, and their parsed records by id.
local function read_parents()
  local ids, is_listed = {}, {}
  for id in each_pair(ARGV) do
    if not is_listed[id] then ids[#ids + 1] = id end
    is_listed[id] = true
  end
  -- Most parents have the same record, and this script changes none, so each record is parsed once.
  local stored_ids, parents, parsed = {}, {}, {}
  for index, record in ipairs(batch_read('HMGET', Key.parents, ids)) do
    if record then
      parsed[record] = parsed[record] or parse_parent(record)
      parents[ids[index]] = parsed[record]
      stored_ids[#stored_ids + 1] = ids[index]
    end
  end
  return stored_ids, parents
end

-- Removes the child's member and returns its next status, or nil if it has none. A child is notified twice if its
-- parent fails and a replay of that parent then completes. Each notification advances the status by one step.
local function take_next_status(id, parent, child)
  if redis.call('ZREM', Key.children, id .. ChildStatus.UNNOTIFIED .. child) == 1 then return ChildStatus.NOTIFIED end
  if not has_flag(parent, ParentFlag.RESOLVED_BY_REPLAY) then return nil end
  local knew_of_failure = redis.call('ZREM', Key.children, id .. ChildStatus.NOTIFIED .. child) == 1
  return knew_of_failure and ChildStatus.NOTIFIED_OF_REPLAY or nil
end

-- Advances the status of every child. Returns the set of parents that are known to have no other child to notify.
local function advance_children(parent_ids, parents)
  local only_child = read_only_children(parent_ids)
  local old_members, new_members, is_done = {}, {}, {}
  for id, child in each_pair(ARGV) do
    local parent = parents[id]
    local is_only_child = parent and only_child[id] == id .. ChildStatus.UNNOTIFIED .. child
    if is_only_child and not has_flag(parent, ParentFlag.RESOLVED_BY_REPLAY) then
      -- The common case needs no command of its own.
      old_members[#old_members + 1] = only_child[id]
      add_pair(new_members, Score.LEXICAL, id .. ChildStatus.NOTIFIED .. child)
      is_done[id] = true
    elseif parent then
      local status = take_next_status(id, parent, child)
      if status then add_pair(new_members, Score.LEXICAL, id .. status .. child) end
    end
  end
  batch_write('ZREM', Key.children, old_members)
  batch_write('ZADD', Key.children, new_members)
  return is_done
end

check_permissions(Key.meta, MOVE_COMMANDS)
local parent_ids, parents = read_parents()
local is_done = advance_children(parent_ids, parents)
local done_ids = {}
for _, id in ipairs(parent_ids) do
  -- A deleted parent stays in `Key.pending_notifications`, so that dependency_due deletes its data.
  if not has_flag(parents[id], ParentFlag.DELETED) then
    if is_done[id] or #unnotified_children(id, parents[id], 1) == 0 then done_ids[#done_ids + 1] = id end
  end
end
batch_write('ZREM', Key.pending_notifications, done_ids)
return 1
