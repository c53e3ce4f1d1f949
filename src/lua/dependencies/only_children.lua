-- Finds the parents that have exactly one child, and returns their members of `children` by parent id. Sub-jobs have
-- consecutive ids and one trigger each, so one range read covers a whole batch of them. The result may omit any parent.
local RANGE_READ_MIN = 8

local function read_only_children(ids)
  local only_child = {}
  if #ids < RANGE_READ_MIN then return only_child end
  local first, last = ids[1], ids[1]
  for _, id in ipairs(ids) do
    if id < first then first = id elseif id > last then last = id end
  end
  -- An id in a member is followed by a space, and ! is the next character. The range therefore never splits a parent.
  local limit = 2 * #ids
  local members = redis.call('ZRANGEBYLEX', children, '[' .. first .. ' ', '(' .. last .. '!', 'LIMIT', 0, limit)
  local previous
  for _, member in ipairs(members) do
    local id = string.sub(member, 1, string.find(member, ' ', 1, true) - 1)
    only_child[id] = id ~= previous and member or nil
    previous = id
  end
  -- The limit can split a parent.
  -- @guard redis-only-child-checks-limit
  if #members == limit then only_child[previous] = nil end
  return only_child
end
