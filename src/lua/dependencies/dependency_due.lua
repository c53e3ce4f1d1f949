-- Returns the dependency work that is due, and postpones the next check of each item with exponential backoff.
-- A pinned parent is retained only until its children finish. An inline dependency is stored in the records of its
-- jobs, and not in the sorted sets.
--
--! keys: meta definitions runs waiting_index parents children pending_notifications pinned_parents blocked_children
--!   pending_parents parent_polls released_children
--! args:
--!   finished_max  the most finished parents to return
--!   polling_max   the most polling children to return
--!   pinned_max    the most pinned parents to return
--! returns:
--!   finished_parents  `{ id, state, child... }` per parent that has children to notify
--!   polling           `{ id, parent... }` per child that must poll its parents, in case a notification was lost
--!   pinned            `{ id, finish time, child... }` per parent that is retained only for its children
--!   now               the server's time
--!   has_more          1 if more children may be due
--! flags: allow-oom
--@include lib/now dependencies/parent_record dependencies/child_record dependencies/read_children lib/permissions

local BACKOFF_MIN_MS, BACKOFF_MAX_MS, CHECK_COUNT_MAX = 2000, 3600000, 12
local UNFINISHED_POLL_MS = 60000
local PENDING_PARENTS_MAX, SCAN_MAX = 2000, 100

local function next_check(checks)
  return Format.integer(now + math.min(BACKOFF_MAX_MS, BACKOFF_MIN_MS * 2 ^ checks))
end

-- Inline parents are in this queue, so the script checks them itself.
-- Returns whether at least one inline parent is unfinished, and none has failed or finished without a notification.
local function is_waiting_normally(child_record)
  local ids, has_unfinished = {}, false
  local _, inline = ChildRecord.sequence_and_inline_parents(child_record)
  for parent in string.gmatch(inline or '', '%S+') do
    ids[#ids + 1] = parent
  end
  local runs = batch_read('HMGET', Key.runs, ids)
  for index, record in ipairs(batch_read('HMGET', Key.parents, ids)) do
    local is_unfinished = record and ParentRecord.is_unfinished(record) and not RunRecord.is_finished(runs[index] or '')
    if is_unfinished and not runs[index] then
      is_unfinished = redis.call('HEXISTS', Key.definitions, ids[index]) == 1
    end
    if not is_unfinished and not ParentRecord.is_completed(record or '') then return false end
    has_unfinished = has_unfinished or is_unfinished
  end
  return has_unfinished
end

-- Handles a job that no longer waits. While it is unfinished, it will still delete its pinned parents itself. Otherwise
-- maintenance has to check those parents.
local function stop_polling(id)
  local released_record = redis.call('HGET', Key.released_children, id)
  if released_record and RunRecord.is_unfinished(redis.call('HGET', Key.runs, id) or '') then
    redis.call('ZADD', Key.parent_polls, Format.integer(now + UNFINISHED_POLL_MS), id)
    return
  end
  for parent in string.gmatch(released_record or '', ' (%S+)') do
    pin_parent(parent)
  end
  redis.call('ZREM', Key.parent_polls, id)
  redis.call('HDEL', Key.blocked_children, id)
  batch_write('ZREM', Key.pending_parents, pending_parent_members(id, BATCH_CHUNK))
end

local function postpone_poll(id, child_record)
  local checks, other_fields = ChildRecord.polls_and_rest(child_record)
  redis.call('HSET', Key.blocked_children, id, math.min(checks + 1, CHECK_COUNT_MAX) .. ' ' .. other_fields)
  redis.call('ZADD', Key.parent_polls, next_check(checks + 1), id)
end

-- Returns up to `limit` children that must poll, each with its pending parents, and whether more may be due.
local function polling_children(limit)
  local due = redis.call('ZRANGEBYSCORE', Key.parent_polls, '-inf', now, 'LIMIT', 0, SCAN_MAX)
  local polling, parent_count = {}, 0
  for _, id in ipairs(due) do
    if #polling >= limit or parent_count >= PENDING_PARENTS_MAX then return polling, false end
    local child_record = redis.call('HGET', Key.blocked_children, id)
    -- A blocked child has no run record, unless job_edit has written one without a token.
    local is_unclaimed = RunRecord.is_unclaimed(redis.call('HGET', Key.runs, id) or RunRecord.UNCLAIMED_PREFIX)
    local is_blocked = child_record
      and ChildRecord.is_valid(child_record)
      and is_unclaimed
      and redis.call('ZSCORE', Key.waiting_index, id)
    if not is_blocked then
      stop_polling(id)
    elseif is_waiting_normally(child_record) then
      postpone_poll(id, child_record)
    else
      child_record = index_parents(id, child_record)
      local entry, members = { id }, pending_parent_members(id, BATCH_CHUNK)
      for position, member in ipairs(members) do
        entry[position + 1] = ParentMember.parent(member, id)
      end
      polling[#polling + 1] = entry
      parent_count = parent_count + #members
      postpone_poll(id, child_record)
    end
  end
  return polling, #due == SCAN_MAX
end

for _, hash in ipairs({ Key.meta, Key.definitions, Key.runs }) do
  AssertType.hash(hash)
end
check_permissions(Key.meta, MOVE_COMMANDS)

-- Deletes the dependency data of a deleted parent, after all of its children were notified.
local function delete_dependencies(id)
  local members = child_members(id, ChildStatus.UNNOTIFIED, ChildStatus.END, BATCH_CHUNK)
  batch_write('ZREM', Key.children, members)
  if #members == BATCH_CHUNK then return end
  redis.call('HDEL', Key.parents, id)
  redis.call('ZREM', Key.pending_notifications, id)
end

-- `report_finished` (parent_record.lua) appends to `finished_parents`, and counts the children in `reported_count`. A
-- parent with no child left to notify leaves the set.
for _, id in ipairs(redis.call('ZRANGEBYSCORE', Key.pending_notifications, '-inf', '+inf', 'LIMIT', 0, finished_max)) do
  local parent, count_before = parse_parent(redis.call('HGET', Key.parents, id)), #finished_parents
  if parent.state ~= ParentState.UNFINISHED then report_finished(id, parent) end
  if #finished_parents == count_before and reported_count < REPORTED_MAX then
    if has_flag(parent, ParentFlag.DELETED) then
      delete_dependencies(id)
    else
      redis.call('ZREM', Key.pending_notifications, id)
    end
  end
end

local polling, has_more = polling_children(tonumber(polling_max))

-- Report the pinned parents. The client checks whether their children have finished.
local pinned, pinned_child_count = {}, 0
for _, id in ipairs(redis.call('ZRANGEBYSCORE', Key.pinned_parents, '-inf', now, 'LIMIT', 0, pinned_max)) do
  if pinned_child_count >= REPORTED_MAX then break end
  local parent = parse_parent(redis.call('HGET', Key.parents, id))
  index_children(id, parent)
  local entry = list_children(id, '', CHILDREN_MAX)
  pinned_child_count = pinned_child_count + #entry
  table.insert(entry, 1, RunRecord.updated(redis.call('HGET', Key.runs, id) or '') or now_text)
  table.insert(entry, 1, id)
  pinned[#pinned + 1] = entry
  redis.call('ZADD', Key.pinned_parents, next_check(parent.checks), id)
  parent.checks = math.min(parent.checks + 1, CHECK_COUNT_MAX)
  save_parent(id, parent)
end

if
  redis.call('EXISTS', Key.parents, Key.blocked_children) == 0 and redis.call('HEXISTS', Key.meta, Meta.HAS_FEED) == 0
then
  redis.call('HDEL', Key.meta, Meta.HAS_DEPENDENCIES)
end
return { finished_parents, polling, pinned, now_text, has_more and 1 or 0 }
