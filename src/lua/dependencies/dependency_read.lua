-- Reads the parents and children of jobs.
--
--! keys: children pending_parents parents blocked_children
--! args:
--!   limit          the most children to list per job
--!   after          list the children after this full id. Empty for the first page
--!   with_triggers  a `Flag`: whether triggers, such as hooks, count as children
--! args per job:
--!   id
--! returns: per job, a list of its pending parents, its number of children, and a page of its children
--! flags: no-writes
--@include dependencies/read_children

local PENDING_PARENTS_MAX = 1000
local queue = HashTag.queue(Key.parents)

-- An inline dependency is stored in the records of its two jobs, and not in the sorted sets (see parent_record.lua).
local function add_inline_parents(id, pending_parents)
  local parent_ids = ChildRecord.inline_parents(redis.call('HGET', Key.blocked_children, id) or '')
  for parent in string.gmatch(parent_ids or '', '%S+') do
    if not ParentRecord.is_completed(redis.call('HGET', Key.parents, parent) or '') then
      pending_parents[#pending_parents + 1] = queue .. '/' .. parent
    end
  end
end

local function inline_children(id)
  local child_names = {}
  local child_ids = ParentRecord.inline_children(redis.call('HGET', Key.parents, id) or '')
  for child in string.gmatch(child_ids or '', '%S+') do
    child_names[#child_names + 1] = queue .. '/' .. child
  end
  table.sort(child_names)
  return child_names
end

local function select_page(all)
  local page = {}
  for _, child in ipairs(all) do
    if child > after and #page < tonumber(limit) then page[#page + 1] = child end
  end
  return page
end

-- Within each status, triggers sort after all jobs.
local function count_triggers(id)
  local count = 0
  for _, status_range in ipairs({
    { ChildStatus.UNNOTIFIED .. ChildMember.TRIGGER_PREFIX, ChildStatus.NOTIFIED },
    { ChildStatus.NOTIFIED .. ChildMember.TRIGGER_PREFIX, ChildStatus.NOTIFIED_OF_REPLAY },
    { ChildStatus.NOTIFIED_OF_REPLAY .. ChildMember.TRIGGER_PREFIX, ChildStatus.END },
  }) do
    count = count + redis.call('ZLEXCOUNT', Key.children, '[' .. id .. status_range[1], '(' .. id .. status_range[2])
  end
  return count
end

local function without_triggers(child_ids)
  local job_ids = {}
  for _, child in ipairs(child_ids) do
    if not ChildMember.is_trigger_id(child) then job_ids[#job_ids + 1] = child end
  end
  return job_ids
end

local results = {}
for arg_index = args_read + 1, #ARGV do
  local id, pending_parents = ARGV[arg_index], {}
  local range_start, range_end = '[' .. id .. ' ', '(' .. id .. SortsAfter.SPACE
  for _, member in
    ipairs(redis.call('ZRANGEBYLEX', Key.pending_parents, range_start, range_end, 'LIMIT', 0, PENDING_PARENTS_MAX))
  do
    pending_parents[#pending_parents + 1] = ParentMember.parent(member, id)
  end
  add_inline_parents(id, pending_parents)

  local inline, count = inline_children(id), redis.call('ZLEXCOUNT', Key.children, range_start, range_end)
  local trigger_count = with_triggers == Flag.OFF and count > 0 and count_triggers(id) or 0
  count = count - trigger_count
  local page = count > 0 and list_children(id, after, tonumber(limit)) or select_page(inline)
  if trigger_count > 0 then page = without_triggers(page) end
  results[#results + 1] = { pending_parents, #inline + count, page }
end
return results
