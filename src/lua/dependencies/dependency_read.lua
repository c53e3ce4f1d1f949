-- Reads the parents that jobs still wait for, and the children that depend on those jobs. A dependency is either inline
-- (listed in the records of its two jobs) or indexed (a member of `Key.pending_parents` and of `Key.children`).
--
--! keys: children pending_parents parents blocked_children
--! args:
--!   limit          the most children to list per job
--!   after          list the children after this `<queue>/<id>`. Empty for the first page
--!   with_triggers  a `Flag`: whether to include triggers, which are children that are not jobs, such as hooks
--! args per job:
--!   id
--! returns: per job, a list of its pending parents, its number of children, and a page of its children
--! flags: no-writes

local read_children = require('dependencies/read_children')

local PENDING_PARENTS_MAX = 1000 -- all that a job can have (PARENTS_MAX in definitions/dependencies.ts)
local queue_prefix, page_size = HashTag.queue(Key.parents) .. '/', tonumber(limit)

local function read_pending_parents(id)
  local parents, min, max = {}, JobRange.min(id), JobRange.max(id)
  for _, member in ipairs(redis.call('ZRANGEBYLEX', Key.pending_parents, min, max, 'LIMIT', 0, PENDING_PARENTS_MAX)) do
    parents[#parents + 1] = ParentMember.parent(member, id)
  end
  -- The inline list also has the parents that have completed, so check each one.
  local inline_parents = ChildRecord.inline_parents(redis.call('HGET', Key.blocked_children, id) or '')
  for parent_id in IdList.each(inline_parents or '') do
    local is_completed = ParentRecord.is_completed(redis.call('HGET', Key.parents, parent_id) or '')
    if not is_completed then parents[#parents + 1] = queue_prefix .. parent_id end
  end
  return parents
end

local function read_inline_children(id)
  local children = {}
  local child_list = ParentRecord.inline_children(redis.call('HGET', Key.parents, id) or '')
  for child_id in IdList.each(child_list or '') do
    children[#children + 1] = queue_prefix .. child_id
  end
  table.sort(children)
  return children
end

local function count_indexed_children(id)
  local count = redis.call('ZLEXCOUNT', Key.children, JobRange.min(id), JobRange.max(id))
  if count == 0 or with_triggers == Flag.ON then return count end
  -- Subtract the triggers. A parent's members are grouped by status, and triggers come last in each group.
  for _, status in ipairs({ ChildStatus.UNNOTIFIED, ChildStatus.NOTIFIED, ChildStatus.NOTIFIED_OF_REPLAY }) do
    local first_trigger = '[' .. id .. status .. ChildMember.TRIGGER_PREFIX
    count = count - redis.call('ZLEXCOUNT', Key.children, first_trigger, JobRange.max_with_status(id, status))
  end
  return count
end

local function inline_page(children)
  local page = {}
  for _, child in ipairs(children) do
    if child > after and #page < page_size then page[#page + 1] = child end
  end
  return page
end

local function indexed_page(id)
  local page = {}
  for _, child in ipairs(read_children.list_children(id, after, page_size)) do
    if with_triggers == Flag.ON or not ChildMember.is_trigger_id(child) then page[#page + 1] = child end
  end
  return page
end

-- Most queues have no blocked job, and then no job needs this lookup.
local has_blocked_jobs = redis.call('EXISTS', Key.pending_parents, Key.blocked_children) > 0
local reply = {}
for arg_index = args_read + 1, #ARGV do
  local id = ARGV[arg_index]
  local inline_children, indexed_count = read_inline_children(id), count_indexed_children(id)
  -- A job's children are either all indexed or all inline.
  local page = indexed_count > 0 and indexed_page(id) or inline_page(inline_children)
  reply[#reply + 1] = { has_blocked_jobs and read_pending_parents(id) or {}, #inline_children + indexed_count, page }
end
return reply
