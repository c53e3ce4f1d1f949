-- Jobs that wait for others. waits: by id `<looks> <policy> <unknown since> <priority> <delay> <run_at> <near>`: how often it has asked; c, r or w for
-- cancel, run and wait; - for nothing; its sequence and all that it waits for, where these are few and were stored with it: it waits for those that
-- have not ended well.
-- open_parents: all others, `<id> <parent>` with score 0. questions: ids by when they ask next.
-- released: of those that wait no more, their whole id and the parents of this lane that are only kept for them.
for _, hash in ipairs({ waits, released }) do redis.call('HLEN', hash) end
for _, set in ipairs({ open_parents, questions }) do redis.call('ZCARD', set) end

-- Captures the first six fields of an entry in `waits`.
local WAITS = '^(%d+) ([crw]) (%S+) (%-?%d+) (%d+) (%S+)'
-- Captures the sequence and the inline parents, if the entry has them.
local TOGETHER = '^%S+ %S+ %S+ %S+ %S+ %S+ (%d+) (.+)$'

-- Returns up to `limit` members of `open_parents` that belong to a child.
local function open_parents_of(id, limit)
  return redis.call('ZRANGEBYLEX', open_parents, '[' .. id .. ' ', '(' .. id .. '!', 'LIMIT', 0, limit)
end

-- Before anything but a good end of its parents happens to a job that waits. Gives its text without them.
local function spread_waiting(id, text)
  local sequence, near = string.match(text, TOGETHER)
  if not near then return text end
  local own = string.sub(text, 1, -#sequence - #near - 3)
  local ids, open, kept = {}, {}, ''
  for parent in string.gmatch(near, '%S+') do ids[#ids + 1] = parent end
  for index, record in ipairs(read('HMGET', parents, ids)) do
    if not record or not string.find(record, '^C') then add(open, 0, id .. ' ' .. lane .. '/' .. ids[index])
    elseif string.find(record, '^C%l*t') then kept = kept .. ' ' .. ids[index] end
  end
  write('ZADD', open_parents, open)
  if kept ~= '' then redis.call('HSET', released, id, lane .. '/' .. id .. kept) end
  redis.call('HSET', waits, id, own)
  return own
end

-- A parent, and all that wait for it.
local function spread_family(id, parent)
  for child in string.gmatch(parent.near, '%S+') do
    local text = redis.call('HGET', waits, child)
    if text then spread_waiting(child, text) end
  end
  spread(id, parent)
end
