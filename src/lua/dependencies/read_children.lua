-- Range reads on `Key.children`, whose members sort by parent, then by `ChildStatus`, then by child.

-- Returns up to `limit` children of a parent, sorted by id, starting after `after` ('' for the first page).
local function list_children(id, after, limit)
  local child_ids = {}
  -- Read a page from the range of each status, then merge the pages.
  for _, status_range in ipairs({
    { ChildStatus.UNNOTIFIED, ChildStatus.NOTIFIED },
    { ChildStatus.NOTIFIED, ChildStatus.NOTIFIED_OF_REPLAY },
    { ChildStatus.NOTIFIED_OF_REPLAY, ChildStatus.END },
  }) do
    local range_start, range_end = '(' .. id .. status_range[1] .. after, '(' .. id .. status_range[2]
    local members = redis.call('ZRANGEBYLEX', Key.children, range_start, range_end, 'LIMIT', 0, limit)
    for _, member in ipairs(members) do
      child_ids[#child_ids + 1] = ChildMember.child(member, id)
    end
  end
  table.sort(child_ids)
  for index = #child_ids, limit + 1, -1 do
    child_ids[index] = nil
  end
  return child_ids
end

-- Below this many parents, reading them one by one is cheap enough.
local RANGE_READ_MIN = 8

-- Finds the parents that have exactly one child, and returns their members of `Key.children` by parent id. Sub-jobs
-- have consecutive ids and one trigger each, so one range read covers a whole batch of them. The result may omit any
-- parent.
local function read_only_children(ids)
  local only_child = {}
  if #ids < RANGE_READ_MIN then return only_child end
  local first, last = ids[1], ids[1]
  for _, id in ipairs(ids) do
    if id < first then
      first = id
    elseif id > last then
      last = id
    end
  end
  -- The range covers all members of the first and the last parent.
  local limit = 2 * #ids
  local members =
    redis.call('ZRANGEBYLEX', Key.children, '[' .. first .. ' ', '(' .. last .. SortsAfter.SPACE, 'LIMIT', 0, limit)
  local previous
  for _, member in ipairs(members) do
    local id = string.sub(member, 1, string.find(member, ' ', 1, true) - 1)
    only_child[id] = id ~= previous and member or nil
    previous = id
  end
  -- The limit may have cut off further children of the last parent.
  -- @guard redis-only-child-checks-limit
  if #members == limit then only_child[previous] = nil end
  return only_child
end
