-- Returns up to `limit` children of a parent, sorted by id, starting after `after` ('' for the first page).
local function list_children(id, after, limit)
  local child_ids = {}
  -- Members are sorted by their notification letter first (see parent_record.lua), so read a page from each letter.
  for _, letters in ipairs({ { ' a', ' b' }, { ' b', ' c' }, { ' c', ' d' } }) do
    local range_start, range_end = '(' .. id .. letters[1] .. after, '(' .. id .. letters[2]
    local members = redis.call('ZRANGEBYLEX', children, range_start, range_end, 'LIMIT', 0, limit)
    for _, member in ipairs(members) do
      child_ids[#child_ids + 1] = string.sub(member, #id + 3)
    end
  end
  table.sort(child_ids)
  for index = #child_ids, limit + 1, -1 do
    child_ids[index] = nil
  end
  return child_ids
end
