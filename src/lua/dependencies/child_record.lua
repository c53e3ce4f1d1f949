-- The child's side of a dependency. A blocked child has a `ChildRecord` in `Key.blocked_children`. The parents that it
-- waits for are either inline (listed in that record) or members of `Key.pending_parents`.
-- parent_record.lua must be included first. It defines `queue`, the name of this queue.
for _, hash in ipairs({ Key.blocked_children, Key.released_children }) do
  AssertType.hash(hash)
end
for _, set in ipairs({ Key.pending_parents, Key.parent_polls }) do
  AssertType.sorted_set(set)
end

-- Returns up to `limit` members of `Key.pending_parents` that belong to a child.
local function pending_parent_members(id, limit)
  return redis.call(
    'ZRANGEBYLEX', Key.pending_parents, '[' .. id .. ' ', '(' .. id .. SortsAfter.SPACE, 'LIMIT', 0, limit
  )
end

-- Moves a child's pending inline parents into `Key.pending_parents`, and returns its record without them. This must
-- happen before anything other than the completion of a parent affects the child.
local function index_parents(id, child_record)
  local sequence, inline_parents = ChildRecord.sequence_and_inline_parents(child_record)
  if not inline_parents then return child_record end
  -- Cut off the last two fields, and the space before each.
  local shortened_record = string.sub(child_record, 1, -#sequence - #inline_parents - 3)
  local ids, pending_members, pinned = {}, {}, ''
  for parent in string.gmatch(inline_parents, '%S+') do
    ids[#ids + 1] = parent
  end
  for index, parent_record in ipairs(batch_read('HMGET', Key.parents, ids)) do
    if not parent_record or not ParentRecord.is_completed(parent_record) then
      add_pair(pending_members, 0, id .. ' ' .. queue .. '/' .. ids[index])
    elseif ParentRecord.is_completed_and_expired(parent_record) then
      -- This parent is retained only for its children, so the child must free it when it finishes.
      pinned = pinned .. ' ' .. ids[index]
    end
  end
  batch_write('ZADD', Key.pending_parents, pending_members)
  if pinned ~= '' then redis.call('HSET', Key.released_children, id, queue .. '/' .. id .. pinned) end
  redis.call('HSET', Key.blocked_children, id, shortened_record)
  return shortened_record
end

-- Moves the inline dependencies of a parent and all of its children into `Key.children` and `Key.pending_parents`.
local function index_family(id, parent)
  for child in string.gmatch(parent.inline, '%S+') do
    local child_record = redis.call('HGET', Key.blocked_children, child)
    if child_record then index_parents(child, child_record) end
  end
  index_children(id, parent)
end
