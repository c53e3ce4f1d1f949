-- Registers children with their parents, in the parents' queue. It also detects a parent that finished without
-- notifying its children, which happens when an earlier release finishes it.
-- A failed parent is resolved when a replay of it completes.
--
--! keys: meta definitions runs scheduled retrying waiting_index retry_settings parents children pending_notifications
--!   pinned_parents
--! args per dependency:
--!   parent  the parent's id
--!   child   the child's full id
--! returns: per dependency, the parent's `StateCode`, followed by the id of the replay that resolved it, if any
--! flags: allow-oom
--@include lib/now dependencies/parent_record jobs/read/read_states dependencies/resolve_by_replay lib/permissions

AssertType.hash(Key.meta)
AssertType.hash(Key.retry_settings)
check_permissions(Key.meta, MOVE_COMMANDS)

local ids, replies, has_registered = {}, {}, false
for offset = 1, #ARGV, 2 do
  ids[#ids + 1] = ARGV[offset]
end

local function is_registered(id, child)
  for _, status in ipairs({ ChildStatus.UNNOTIFIED, ChildStatus.NOTIFIED, ChildStatus.NOTIFIED_OF_REPLAY }) do
    if redis.call('ZSCORE', Key.children, id .. status .. child) then return true end
  end
  return false
end

local FINAL_STATES = {
  [StateCode.COMPLETED] = ParentState.COMPLETED,
  [StateCode.CANCELLED] = ParentState.CANCELLED,
  [StateCode.DEAD] = ParentState.DEAD,
}
-- `registered` has the result of `register_parent` by parent id.
local registered, new_members = {}, {}

-- Marks a job as a parent. Returns its part of the reply, and the `ChildStatus` of its new children. The reply itself
-- notifies a child whose parent has already finished.
local function register_parent(id, state_code)
  local parent, final_state = parse_parent(redis.call('HGET', Key.parents, id)), FINAL_STATES[state_code]
  local replay_id = final_state and final_state ~= ParentState.COMPLETED and resolved_by(id)
  index_children(id, parent)
  if replay_id then
    state_code = state_code .. replay_id
    set_flag(parent, ParentFlag.RESOLVED_BY_REPLAY)
  end
  if final_state and parent.state == ParentState.UNFINISHED then
    parent.state = final_state
    if has_flag(parent, ParentFlag.HAS_CHILDREN) then mark_for_notification(id, parent) end
  end
  set_flag(parent, ParentFlag.HAS_CHILDREN)
  save_parent(id, parent)
  local child_status = ChildStatus.NOTIFIED
  if not final_state then
    child_status = ChildStatus.UNNOTIFIED
  elseif has_flag(parent, ParentFlag.RESOLVED_BY_REPLAY) then
    child_status = ChildStatus.NOTIFIED_OF_REPLAY
  end
  return { reply = state_code, child_status = child_status }
end

for index, state_code in ipairs(read_states(ids)) do
  local id, child = ids[index], ARGV[index * 2]
  replies[index] = state_code
  if state_code ~= StateCode.NOT_FOUND then
    registered[id] = registered[id] or register_parent(id, state_code)
    replies[index], has_registered = registered[id].reply, true
    -- While the parent is unfinished, no child can be stored with another status.
    if registered[id].child_status == ChildStatus.UNNOTIFIED or not is_registered(id, child) then
      add_pair(new_members, 0, id .. registered[id].child_status .. child)
    end
  end
end
batch_write('ZADD', Key.children, new_members)
if has_registered then redis.call('HSET', Key.meta, Meta.HAS_DEPENDENCIES, 1) end
return replies
