-- The parent's side of a dependency. Each parent has a `ParentRecord` in `Key.parents`.
--
-- A few children from the parent's own enqueue call are inline: the record lists their ids, and they count as notified
-- once the parent completes. All other children are members of `Key.children`, each with a `ChildStatus`.
-- A pinned parent has outlived its retention, and stays only until its children have finished.
--@include lib/batch

-- The most children that a reply lists, per parent and in total.
local CHILDREN_MAX, REPORTED_MAX = 500, 2000
AssertType.hash(Key.parents)
for _, set in ipairs({ Key.children, Key.pending_notifications, Key.pinned_parents }) do
  AssertType.sorted_set(set)
end
-- For the reply: a list `{ id, state, child... }` per finished parent, and the total number of those children.
local finished_parents, reported_count = {}, 0
local queue = HashTag.queue(Key.parents)

-- A missing or malformed record counts as an unfinished job without children.
local function parse_parent(record)
  local state, flags, checks, replayed, inline = ParentRecord.fields(record or '')
  return {
    state = state or ParentState.UNFINISHED,
    flags = flags or '',
    checks = tonumber(checks or 0),
    replayed = replayed or '',
    inline = inline or '',
  }
end

local function has_flag(parent, flag)
  return string.find(parent.flags, flag, 1, true) ~= nil
end

local function set_flag(parent, flag)
  if not has_flag(parent, flag) then parent.flags = parent.flags .. flag end
end

local function format_parent(parent)
  local inline = parent.inline ~= '' and ' ' .. parent.inline or ''
  return parent.state .. parent.flags .. ' ' .. parent.checks .. ' ' .. parent.replayed .. inline
end

local function save_parent(id, parent)
  redis.call('HSET', Key.parents, id, format_parent(parent))
end

-- Moves a parent's inline children into `Key.children`. This must happen before anything other than completion happens
-- to the parent, and before anything happens to one child alone.
local function index_children(id, parent)
  if parent.inline == '' then return end
  local status, members = parent.state == ParentState.COMPLETED and ChildStatus.NOTIFIED or ChildStatus.UNNOTIFIED, {}
  for child in string.gmatch(parent.inline, '%S+') do
    add_pair(members, 0, id .. status .. queue .. '/' .. child)
  end
  parent.inline = ''
  batch_write('ZADD', Key.children, members)
  save_parent(id, parent)
end

-- Returns a parent's members of `Key.children`, from the status `from` up to but excluding the status `to`.
local function child_members(id, from, to, limit)
  return redis.call('ZRANGEBYLEX', Key.children, '[' .. id .. from, '(' .. id .. to, 'LIMIT', 0, limit)
end

-- After a replay has resolved the parent, the children that know only of its failure must be notified again.
local function unnotified_children(id, parent, limit)
  return child_members(
    id, ChildStatus.UNNOTIFIED,
    has_flag(parent, ParentFlag.RESOLVED_BY_REPLAY) and ChildStatus.NOTIFIED_OF_REPLAY or ChildStatus.NOTIFIED, limit
  )
end

-- Adds a finished parent to the reply, with as many unnotified children as still fit. Returns whether it has any.
local function report_finished(id, parent)
  if reported_count == REPORTED_MAX then return #unnotified_children(id, parent, 1) > 0 end
  local members = unnotified_children(id, parent, math.min(CHILDREN_MAX, REPORTED_MAX - reported_count))
  if #members == 0 then return false end
  local entry =
    { id, parent.state .. (has_flag(parent, ParentFlag.RESOLVED_BY_REPLAY) and ParentFlag.RESOLVED_BY_REPLAY or '') }
  for index, member in ipairs(members) do
    entry[index + 2] = ChildMember.child(member, id)
  end
  finished_parents[#finished_parents + 1] = entry
  reported_count = reported_count + #members
  return true
end

local function mark_for_notification(id, parent)
  save_parent(id, parent)
  redis.call('ZADD', Key.pending_notifications, now_text, id)
  report_finished(id, parent)
end

-- Pins a parent that retention would remove. The optional `flag` says whether the job or its output has expired.
local function pin_parent(id, flag)
  local parent = parse_parent(redis.call('HGET', Key.parents, id))
  if flag and not has_flag(parent, flag) then
    set_flag(parent, flag)
    save_parent(id, parent)
  end
  if not redis.call('ZSCORE', Key.pinned_parents, id) then redis.call('ZADD', Key.pinned_parents, now_text, id) end
end
