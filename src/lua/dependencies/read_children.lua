-- Reads the children that depend on parent jobs. `Key.children` has a member `<parent id><ChildStatus><child>` per
-- dependency. Its members sort as text, so the children of one parent with one notification status form a range.

-- Returns up to `limit` children of a parent, sorted by id, starting after `after` ('' for the first page).
local function list_children(id, after, limit)
  local child_ids = {}
  -- Read a page from the range of each status, then merge the pages.
  for _, status in ipairs({ ChildStatus.UNNOTIFIED, ChildStatus.NOTIFIED, ChildStatus.NOTIFIED_OF_REPLAY }) do
    local min, max = '(' .. id .. status .. after, JobRange.max_with_status(id, status)
    for _, member in ipairs(redis.call('ZRANGEBYLEX', Key.children, min, max, 'LIMIT', 0, limit)) do
      child_ids[#child_ids + 1] = ChildMember.child(member, id)
    end
  end
  table.sort(child_ids)
  for index = #child_ids, limit + 1, -1 do
    child_ids[index] = nil
  end
  return child_ids
end

-- Finds parents that have exactly one child, and returns their members by parent id. Jobs of one batch usually have
-- consecutive ids, so one range read replaces a read per parent. This is only a shortcut: it may miss any parent.
local function find_sole_children(ids)
  local RANGE_READ_MIN = 8 -- fewer parents are cheap enough to read one by one
  local only_member = {}
  if #ids < RANGE_READ_MIN then return only_member end
  -- Find the lowest and highest id, which bound the range.
  local first, last = ids[1], ids[1]
  for _, id in ipairs(ids) do
    if id < first then
      first = id
    elseif id > last then
      last = id
    end
  end
  local limit = 2 * #ids -- leaves room for other parents in the range
  local members = redis.call('ZRANGEBYLEX', Key.children, JobRange.min(first), JobRange.max(last), 'LIMIT', 0, limit)
  local previous_id
  for _, member in ipairs(members) do
    local id = ChildMember.parent(member)
    only_member[id] = id ~= previous_id and member or nil -- a second member rules the parent out
    previous_id = id
  end
  -- The limit may have cut off further children of the last parent.
  -- @guard redis-only-child-checks-limit
  if #members == limit then only_member[previous_id] = nil end
  return only_member
end
