-- The child's side of a dependency.
--
-- `waits` maps an id to `<checks> <policy> <unknown since> <priority> <delay> <run_at> <sequence> <inline parents>`:
-- - checks: how often the child has polled its parents.
-- - policy: what to do if a parent fails: c cancel, r run, w wait.
-- - unknown since, run_at: - if not set.
-- - sequence, inline parents: present if the parents are few and were enqueued in the same batch. The child waits for
--   those that have not completed.
--
-- `open_parents` holds all other pending dependencies as `<id> <parent>` with score 0.
-- `questions` holds children, scored by the time of their next poll.
-- `released` maps a released child to its full id, followed by the parents in this queue that are pinned for it.
for _, hash in ipairs({ waits, released }) do
  redis.call('HLEN', hash)
end
for _, set in ipairs({ open_parents, questions }) do
  redis.call('ZCARD', set)
end

-- Captures the first six fields of an entry in `waits`.
local WAITS = '^(%d+) ([crw]) (%S+) (%-?%d+) (%d+) (%S+)'
-- Captures the sequence and the inline parents, if the entry has them.
local INLINE_PARENTS = '^%S+ %S+ %S+ %S+ %S+ %S+ (%d+) (.+)$'

-- Returns up to `limit` members of `open_parents` that belong to a child.
local function pending_parent_members(id, limit)
  -- The members start with the id and a space, and `!` is the character after the space.
  return redis.call('ZRANGEBYLEX', open_parents, '[' .. id .. ' ', '(' .. id .. '!', 'LIMIT', 0, limit)
end

-- Moves a child's pending inline parents into `open_parents`, and returns its entry without them. This must happen
-- before anything other than the completion of a parent affects the child.
local function index_parents(id, text)
  local sequence, inline = string.match(text, INLINE_PARENTS)
  if not inline then return text end
  local entry_without_parents = string.sub(text, 1, -#sequence - #inline - 3)
  local ids, open_members, pinned = {}, {}, ''
  for parent in string.gmatch(inline, '%S+') do
    ids[#ids + 1] = parent
  end
  for index, record in ipairs(read('HMGET', parents, ids)) do
    -- In a parent record, C means completed, and the mark t means that its retention has expired.
    if not record or not string.find(record, '^C') then
      add(open_members, 0, id .. ' ' .. queue .. '/' .. ids[index])
    elseif string.find(record, '^C%l*t') then
      pinned = pinned .. ' ' .. ids[index]
    end
  end
  write('ZADD', open_parents, open_members)
  if pinned ~= '' then redis.call('HSET', released, id, queue .. '/' .. id .. pinned) end
  redis.call('HSET', waits, id, entry_without_parents)
  return entry_without_parents
end

-- Moves the inline dependencies of a parent and all of its children into the sets.
local function index_family(id, parent)
  for child in string.gmatch(parent.inline, '%S+') do
    local text = redis.call('HGET', waits, child)
    if text then index_parents(child, text) end
  end
  index_children(id, parent)
end
