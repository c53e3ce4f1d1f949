-- Records that children (jobs that wait for a parent job) were notified of their parent's outcome. A parent leaves
-- `Key.pending_notifications` once all its children know.
-- The sorted set `Key.children` has a member `<parent id><ChildStatus><child>` per dependency, so changing a child's
-- status replaces its member.
--
--! keys: meta parents children pending_notifications pinned_parents
--! args per dependency:
--!   parent  the parent's id
--!   child   the child's full id
--! returns: 1
--! flags: allow-oom

local bulk = require('lib/bulk')
local permissions = require('lib/permissions')
local parent_side = require('dependencies/parent_side')

-- Returns the distinct ids of the parents that exist, and their parsed records by id.
local function read_parents()
  local ids, is_listed = {}, {}
  for id in bulk.each_pair(ARGV) do
    if not is_listed[id] then ids[#ids + 1] = id end
    is_listed[id] = true
  end
  -- Most parents have the same record, and this script changes none, so each record is parsed once.
  local stored_ids, parents, parsed = {}, {}, {}
  for index, record in ipairs(bulk.read('HMGET', Key.parents, ids)) do
    if record then
      parsed[record] = parsed[record] or parent_side.parse(record)
      parents[ids[index]] = parsed[record]
      stored_ids[#stored_ids + 1] = ids[index]
    end
  end
  return stored_ids, parents
end

-- Removes the child's member and returns its next status. Returns nil if the child is up to date or unknown. A child is
-- notified twice if its parent fails and a replay (a new job that runs the parent again) then completes.
local function take_next_status(id, parent, child)
  -- A failover has lost the outcome that the child was notified of. The child must still learn of the next one.
  if parent.state == ParentState.UNFINISHED then return nil end
  if redis.call('ZREM', Key.children, id .. ChildStatus.UNNOTIFIED .. child) == 1 then return ChildStatus.NOTIFIED end
  if not parent_side.has_flag(parent, ParentFlag.RESOLVED_BY_REPLAY) then return nil end
  local knew_of_failure = redis.call('ZREM', Key.children, id .. ChildStatus.NOTIFIED .. child) == 1
  return knew_of_failure and ChildStatus.NOTIFIED_OF_REPLAY or nil
end

-- Advances the status of every child. A deleted parent forgets its notified children.
local function advance_children(parents)
  local new_members = {}
  for id, child in bulk.each_pair(ARGV) do
    local status = parents[id] and take_next_status(id, parents[id], child)
    local is_kept = status and not parent_side.has_flag(parents[id], ParentFlag.DELETED)
    if is_kept then bulk.add_pair(new_members, Score.LEXICAL, id .. status .. child) end
  end
  bulk.write('ZADD', Key.children, new_members)
end

parent_side.check_keys()
permissions.check(Key.meta, permissions.MOVE_COMMANDS)
local parent_ids, parents = read_parents()
advance_children(parents)
local fully_notified_ids = {}
for _, id in ipairs(parent_ids) do
  local is_fully_notified = #parent_side.unnotified_children(id, parents[id], 1) == 0
  if is_fully_notified and parent_side.has_flag(parents[id], ParentFlag.DELETED) then
    -- dependency_due cleans up only one page of parents per run, which steady deletions would outpace.
    parent_side.delete_dependencies(id)
  elseif is_fully_notified then
    fully_notified_ids[#fully_notified_ids + 1] = id
  end
end
bulk.write('ZREM', Key.pending_notifications, fully_notified_ids)
return 1
