-- Registers children with the parent jobs that they wait for, in the parents' queue, and returns each parent's state.
-- A failed parent counts as resolved once a replay (a new job that runs it again) has completed.
--
--! keys: meta definitions runs scheduled retrying waiting_index retry_settings parents children pending_notifications
--!   pinned_parents job_expiry idempotency_keys cancelled dlq
--! args per dependency:
--!   parent  the parent's id
--!   child   the child's full id
--! returns: per dependency, the parent's `StateCode`, followed by the id of the replay that resolved it, if any
--! flags: allow-oom

local bulk = require('lib/bulk')
local permissions = require('lib/permissions')
local parent_side = require('dependencies/parent_side')
local replays = require('dependencies/replays')
local read_states = require('jobs/read/read_states')

local FINAL_STATES = {
  [StateCode.COMPLETED] = ParentState.COMPLETED,
  [StateCode.CANCELLED] = ParentState.CANCELLED,
  [StateCode.DEAD] = ParentState.DEAD,
}

-- Returns the `ChildStatus` of a new child. If the parent has finished, the caller learns that from this reply, so the
-- child counts as notified.
local function new_child_status(parent, final_state)
  if not final_state then return ChildStatus.UNNOTIFIED end
  local is_resolved = parent_side.has_flag(parent, ParentFlag.RESOLVED_BY_REPLAY)
  return is_resolved and ChildStatus.NOTIFIED_OF_REPLAY or ChildStatus.NOTIFIED
end

-- Marks a job as a parent. Returns its part of the reply, and the `ChildStatus` of its new children.
local function register_parent(id, state_code)
  local parent, final_state = parent_side.parse(redis.call('HGET', Key.parents, id)), FINAL_STATES[state_code]
  local replay_id = final_state and final_state ~= ParentState.COMPLETED and replays.resolved_by(id)
  -- Moves any children that the record lists to `Key.children`, where new ones go.
  parent_side.index_children(id, parent)
  if replay_id then parent_side.set_flag(parent, ParentFlag.RESOLVED_BY_REPLAY) end
  if final_state and parent.state == ParentState.UNFINISHED then
    parent.state = final_state
    -- If it already has children, a worker on an older Holdfast version finished it without notifying them.
    if parent_side.has_flag(parent, ParentFlag.HAS_CHILDREN) then parent_side.mark_for_notification(id, parent) end
  end
  parent_side.set_flag(parent, ParentFlag.HAS_CHILDREN)
  parent_side.save(id, parent)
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

-- A full server deletes completed jobs early, but keeps their idempotency keys (see history_delete.lua). An enqueue
-- still returns the id of such a job, so that id must work as a parent.
local function state_of_missing(id)
  local has_kept_key = redis.call('HEXISTS', Key.idempotency_keys, id) == 1 and redis.call('ZSCORE', Key.job_expiry, id)
  local has_failed = redis.call('ZSCORE', Key.dlq, id) or redis.call('ZSCORE', Key.cancelled, id) -- deleted by hand
  return has_kept_key and not has_failed and StateCode.COMPLETED or StateCode.NOT_FOUND
end

-- Redis does not roll back a script that fails, so these checks come before the first write.
AssertType.hash(Key.meta)
AssertType.hash(Key.retry_settings)
parent_side.check_keys()
permissions.check(Key.meta, permissions.MOVE_COMMANDS)

-- Register each parent that exists, once.
local parent_ids, registered = {}, {}
for id in bulk.each_pair(ARGV) do
  parent_ids[#parent_ids + 1] = id
end
local state_codes, missing_states = read_states.read(parent_ids), {}
for index, id in ipairs(parent_ids) do
  if state_codes[index] == StateCode.NOT_FOUND then missing_states[id] = state_of_missing(id) end
end
for index, state_code in ipairs(state_codes) do
  local id = parent_ids[index]
  if state_code ~= StateCode.NOT_FOUND and not registered[id] then registered[id] = register_parent(id, state_code) end
end

-- Add the children, and build the reply.
local replies, new_members = {}, {}
for id, child in bulk.each_pair(ARGV) do
  local parent = registered[id]
  replies[#replies + 1] = parent and parent.reply or missing_states[id]
  if parent and can_add_child(id, child, parent.child_status) then
    bulk.add_pair(new_members, Score.LEXICAL, id .. parent.child_status .. child)
  end
end
bulk.write('ZADD', Key.children, new_members)
if next(registered) then redis.call('HSET', Key.meta, Meta.HAS_DEPENDENCIES, 1) end
return replies
