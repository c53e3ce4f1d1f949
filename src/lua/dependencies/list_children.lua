-- Returns up to `limit` children of a parent, sorted by id, starting after `after` ('' for the first page).
local function children_of(id, after, limit)
  local found = {}
  for _, letters in ipairs({ { ' a', ' b' }, { ' b', ' c' }, { ' c', ' d' } }) do
    local members = redis.call('ZRANGEBYLEX', children, '(' .. id .. letters[1] .. after, '(' .. id .. letters[2], 'LIMIT', 0, limit)
    for _, member in ipairs(members) do found[#found + 1] = string.sub(member, #id + 3) end
  end
  table.sort(found)
  for index = #found, limit + 1, -1 do found[index] = nil end
  return found
end
