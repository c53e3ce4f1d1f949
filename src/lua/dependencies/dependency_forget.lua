-- Removes the dependencies of parents whose children have all finished, so that retention can delete those parents.
-- A pinned parent is retained only until its children finish. An inline dependency is stored in the records of its
-- jobs, and not in the sorted sets.
--
--! keys: meta job_expiry output_expiry parents children pending_notifications pinned_parents
--! args per parent:
--!   id
--!   finished_count  the children that the caller saw. A parent with more has gained a child, and is skipped
--! returns: the number of dependencies removed. If it equals DEPENDENCIES_MAX, more may remain
--! flags: allow-oom
--@include lib/now dependencies/parent_record dependencies/read_children lib/permissions

local DEPENDENCIES_MAX = 1000
for _, set in ipairs({ Key.job_expiry, Key.output_expiry }) do
  AssertType.sorted_set(set)
end
check_permissions(Key.meta, MOVE_COMMANDS)

local ids, members, unpinned_ids, deleted_ids, expired_jobs, expired_outputs = {}, {}, {}, {}, {}, {}
for offset = 1, #ARGV, 2 do
  ids[#ids + 1] = ARGV[offset]
end

-- Returns the next `limit` members of `Key.children` to remove, or nil if the parent has gained a child.
local function unused_members(id, finished_count, limit)
  local page = child_members(id, ChildStatus.UNNOTIFIED, ChildStatus.END, limit)
  local count = #page < limit and #page
    or redis.call('ZLEXCOUNT', Key.children, '[' .. id .. ChildStatus.UNNOTIFIED, '(' .. id .. ChildStatus.END)
  return count <= finished_count and page or nil
end

-- Hands a parent back to retention. A replay keeps its record, which names the job that it replays.
local function unpin(id, parent)
  unpinned_ids[#unpinned_ids + 1] = id
  if has_flag(parent, ParentFlag.JOB_EXPIRED) then add_pair(expired_jobs, now_text, id) end
  if has_flag(parent, ParentFlag.OUTPUT_EXPIRED) then add_pair(expired_outputs, now_text, id) end
  if parent.replayed == '' then
    deleted_ids[#deleted_ids + 1] = id
  else
    parent.flags = ''
    save_parent(id, parent)
  end
end

-- Most parents are completed and expired, and have no further data. `unpin` does not change such a parent.
local expired_parent, only_child = parse_parent(ParentRecord.COMPLETED_AND_EXPIRED), read_only_children(ids)
for index, record in ipairs(batch_read('HMGET', Key.parents, ids)) do
  local id, finished_count = ids[index], tonumber(ARGV[index * 2])
  local parent = record == ParentRecord.COMPLETED_AND_EXPIRED and expired_parent or parse_parent(record)
  -- The member of an only child has been read already.
  local page = only_child[id] and parent.inline == '' and finished_count > 0 and { only_child[id] }
  -- Move any inline children into `Key.children`, so that they are counted and removed with the others.
  index_children(id, parent)
  page = page or unused_members(id, finished_count, DEPENDENCIES_MAX - #members)
  for _, member in ipairs(page or {}) do
    members[#members + 1] = member
  end
  if #members == DEPENDENCIES_MAX then break end
  if page then unpin(id, parent) end
end

batch_write('ZREM', Key.children, members)
batch_write('ZADD', Key.job_expiry, expired_jobs)
batch_write('ZADD', Key.output_expiry, expired_outputs)
batch_write('HDEL', Key.parents, deleted_ids)
for _, set in ipairs({ Key.pending_notifications, Key.pinned_parents }) do
  batch_write('ZREM', set, unpinned_ids)
end
return #members
