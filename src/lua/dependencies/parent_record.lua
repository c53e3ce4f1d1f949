--@include lib/batch
-- What is noted under jobs that others wait for. parents: by id `<state><marks> <looks> <replayed> <near>`: - while it has not ended, then C, K or D; marks: n jobs
-- are noted under it, g a replay made it good, x its record is gone, t its time is over, o that of its output; how often it was named as leaving;
-- the job of this lane that it replays; its children, where they are few and were stored with it: they know of its end when it is a good one.
-- children: all others, `<parent> <a, b or c><child>` with score 0: a was told nothing, b of the end, c of what
-- made it good. untold: parents that have ended and have children to tell, by when. leaving: those that retention would remove, by their next look.
local CHILDREN_MAX, NAMED_MAX = 500, 2000
redis.call('HLEN', parents)
for _, set in ipairs({ children, untold, leaving }) do redis.call('ZCARD', set) end
-- What the answer tells of parents that have ended: id, state and g when made good, children. And how many children those are.
local ended_parents, named = {}, 0
local lane = string.match(parents, '{[^:]*:([^}]*)}')

local function parent_of(text)
  local state, marks, looks, replayed, near = string.match(text or '', '^([-CKD])(%l*) (%d%d?) (%S*) ?(.*)$')
  return { state = state or '-', marks = marks or '', looks = tonumber(looks or 0), replayed = replayed or '', near = near or '' }
end

local function has_mark(parent, letter)
  return string.find(parent.marks, letter, 1, true) ~= nil
end

local function mark(parent, letter)
  if not has_mark(parent, letter) then parent.marks = parent.marks .. letter end
end

local function parent_text(parent)
  local near = parent.near ~= '' and ' ' .. parent.near or ''
  return parent.state .. parent.marks .. ' ' .. parent.looks .. ' ' .. parent.replayed .. near
end

local function keep_parent(id, parent)
  redis.call('HSET', parents, id, parent_text(parent))
end

-- Before anything but a good end happens to a parent, or to one of its children alone: all of them go into `children`.
local function spread(id, parent)
  if parent.near == '' then return end
  local letter, members = parent.state == 'C' and ' b' or ' a', {}
  for child in string.gmatch(parent.near, '%S+') do add(members, 0, id .. letter .. lane .. '/' .. child) end
  parent.near = ''
  write('ZADD', children, members)
  keep_parent(id, parent)
end

-- Members of `children` from one letter to before another.
local function noted_under(id, from, to, limit)
  return redis.call('ZRANGEBYLEX', children, '[' .. id .. ' ' .. from, '(' .. id .. ' ' .. to, 'LIMIT', 0, limit)
end

local function untold_under(id, parent, limit)
  return noted_under(id, 'a', has_mark(parent, 'g') and 'c' or 'b', limit)
end

-- As many of its children as the answer has room for.
local function name_ended(id, parent)
  local members = untold_under(id, parent, math.min(CHILDREN_MAX, NAMED_MAX - named))
  if #members == 0 then return end
  local entry = { id, parent.state .. (has_mark(parent, 'g') and 'g' or '') }
  for index, member in ipairs(members) do entry[index + 2] = string.sub(member, #id + 3) end
  ended_parents[#ended_parents + 1] = entry
  named = named + #members
end

local function has_to_tell(id, parent)
  keep_parent(id, parent)
  redis.call('ZADD', untold, now_text, id)
  name_ended(id, parent)
end

-- A parent that retention would remove stays: `letter` says what is to go.
local function hold(id, letter)
  local parent = parent_of(redis.call('HGET', parents, id))
  if letter and not has_mark(parent, letter) then
    mark(parent, letter)
    keep_parent(id, parent)
  end
  if not redis.call('ZSCORE', leaving, id) then redis.call('ZADD', leaving, now_text, id) end
end
