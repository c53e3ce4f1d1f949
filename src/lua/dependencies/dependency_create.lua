-- Registers children with the parent jobs that they wait for, in the parents' queue, and returns each parent's state.
-- A failed parent counts as resolved once a replay (a new job that runs it again) has completed.
--
--! keys: meta definitions runs scheduled retrying waiting_index retry_settings parents children pending_notifications
--!   pinned_parents
--! args per dependency:
--!   parent  the parent's id
--!   child   the child's full id
--! returns: per dependency, the parent's `StateCode`, followed by the id of the replay that resolved it, if any
--! flags: allow-oom
--@include lib/now dependencies/parent_record jobs/read/read_states dependencies/resolve_by_replay lib/permissions

local FINAL_STATES = {
  [StateCode.COMPLETED] = ParentState.COMPLETED,
  [StateCode.CANCELLED] = ParentState.CANCELLED,
  [StateCode.DEAD] = ParentState.DEAD,
}

-- Returns the `ChildStatus` of a new child. If the parent has finished, the caller learns that from this reply, so the
-- child counts as notified.
local function new_child_status(parent, final_state)
  if not final_state then return ChildStatus.UNNOTIFIED end
  return has_flag(parent, ParentFlag.RESOLVED_BY_REPLAY) and ChildStatus.NOTIFIED_OF_REPLAY or ChildStatus.NOTIFIED
end

-- Marks a job as a parent. Returns its part of the reply, and the `ChildStatus` of its new children.
local function register_parent(id, state_code)
  local parent, final_state = parse_parent(redis.call('HGET', Key.parents, id)), FINAL_STATES[state_code]
  local replay_id = final_state and final_state ~= ParentState.COMPLETED and resolved_by(id)
  index_children(id, parent) -- moves any children that the record lists to `Key.children`, where new ones go
  if replay_id then set_flag(parent, ParentFlag.RESOLVED_BY_REPLAY) end
  if final_state and parent.state == ParentState.UNFINISHED then
    parent.state = final_state
    -- If it already has children, a worker on an older Holdfast version finished it without notifying them.
    if has_flag(parent, ParentFlag.HAS_CHILDREN) then mark_for_notification(id, parent) end
  end
  set_flag(parent, ParentFlag.HAS_CHILDREN)
  save_parent(id, parent)
  return { reply = state_code .. (replay_id or ''), child_status = new_child_status(parent, final_state) }
end

-- A resent call must not store a child again with another status. While the parent is unfinished, all its children are
-- UNNOTIFIED, so adding one again changes nothing.
local function can_add_child(id, child, new_status)
  if new_status == ChildStatus.UNNOTIFIED then return true end
  for _, status in ipairs({ ChildStatus.UNNOTIFIED, ChildStatus.NOTIFIED, ChildStatus.NOTIFIED_OF_REPLAY }) do
    if redis.call('ZSCORE', Key.children, id .. status .. child) then return false end
  end
  return true
end

-- Redis does not roll back a script that fails, so these checks come before the first write.
AssertType.hash(Key.meta)
AssertType.hash(Key.retry_settings)
check_permissions(Key.meta, MOVE_COMMANDS)

-- Register each parent that exists, once.
local parent_ids, registered = {}, {}
for id in each_pair(ARGV) do
  parent_ids[#parent_ids + 1] = id
end
for index, state_code in ipairs(read_states(parent_ids)) do
  local id = parent_ids[index]
  if state_code ~= StateCode.NOT_FOUND and not registered[id] then registered[id] = register_parent(id, state_code) end
end

-- Add the children, and build the reply.
local replies, new_members = {}, {}
for id, child in each_pair(ARGV) do
  local parent = registered[id]
  replies[#replies + 1] = parent and parent.reply or StateCode.NOT_FOUND
  if parent and can_add_child(id, child, parent.child_status) then
    add_pair(new_members, Score.LEXICAL, id .. parent.child_status .. child)
  end
end
batch_write('ZADD', Key.children, new_members)
if next(registered) then redis.call('HSET', Key.meta, Meta.HAS_DEPENDENCIES, 1) end
return replies
