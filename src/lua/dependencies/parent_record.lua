--@include lib/batch
-- The parent's side of a dependency.
--
-- `parents` maps an id to `<state><marks> <checks> <replayed> <inline children>`:
-- - state: - while unfinished, then C, K or D.
-- - marks: n has children, g resolved by a replay, x the job was deleted, t its retention expired, o the retention of
--   its output expired.
-- - checks: how often maintenance has checked whether the parent can be deleted.
-- - replayed: the job in this queue that this one replays.
-- - inline children: the children, if they are few and were enqueued in the same batch. If the parent completed, they
--   count as notified.
--
-- `children` holds all other dependencies as `<parent> <a, b or c><child>` with score 0: a not notified, b notified
-- that the parent finished, c notified that a replay resolved it.
-- `untold` holds finished parents with pending notifications, scored by time.
-- `leaving` holds pinned parents, which retention would otherwise remove, scored by their next check.
local CHILDREN_MAX, REPORTED_MAX = 500, 2000
redis.call('HLEN', parents)
for _, set in ipairs({ children, untold, leaving }) do
  redis.call('ZCARD', set)
end
-- For the reply: each finished parent as its id, its state (plus g if resolved) and its children; and the total number
-- of those children.
local finished_parents, reported_count = {}, 0
local queue = string.match(parents, '{[^:]*:([^}]*)}')

local function parse_parent(text)
  local state, marks, checks, replayed, inline = string.match(text or '', '^([-CKD])(%l*) (%d%d?) (%S*) ?(.*)$')
  return {
    state = state or '-',
    marks = marks or '',
    checks = tonumber(checks or 0),
    replayed = replayed or '',
    inline = inline or '',
  }
end

local function has_mark(parent, letter)
  return string.find(parent.marks, letter, 1, true) ~= nil
end

local function mark(parent, letter)
  if not has_mark(parent, letter) then parent.marks = parent.marks .. letter end
end

local function format_parent(parent)
  local inline = parent.inline ~= '' and ' ' .. parent.inline or ''
  return parent.state .. parent.marks .. ' ' .. parent.checks .. ' ' .. parent.replayed .. inline
end

local function save_parent(id, parent)
  redis.call('HSET', parents, id, format_parent(parent))
end

-- Moves a parent's inline children into `children`. This must happen before anything other than completion happens to
-- the parent, and before anything happens to one child alone.
local function index_children(id, parent)
  if parent.inline == '' then return end
  local letter, members = parent.state == 'C' and ' b' or ' a', {}
  for child in string.gmatch(parent.inline, '%S+') do
    add(members, 0, id .. letter .. queue .. '/' .. child)
  end
  parent.inline = ''
  write('ZADD', children, members)
  save_parent(id, parent)
end

-- Returns a parent's members of `children`, from the letter `from` up to but excluding the letter `to`.
local function child_members(id, from, to, limit)
  return redis.call('ZRANGEBYLEX', children, '[' .. id .. ' ' .. from, '(' .. id .. ' ' .. to, 'LIMIT', 0, limit)
end

local function unnotified_children(id, parent, limit)
  return child_members(id, 'a', has_mark(parent, 'g') and 'c' or 'b', limit)
end

-- Adds a finished parent to the reply, with as many unnotified children as still fit. Returns whether it has any.
local function report_finished(id, parent)
  if reported_count == REPORTED_MAX then return #unnotified_children(id, parent, 1) > 0 end
  local members = unnotified_children(id, parent, math.min(CHILDREN_MAX, REPORTED_MAX - reported_count))
  if #members == 0 then return false end
  local entry = { id, parent.state .. (has_mark(parent, 'g') and 'g' or '') }
  for index, member in ipairs(members) do
    entry[index + 2] = string.sub(member, #id + 3)
  end
  finished_parents[#finished_parents + 1] = entry
  reported_count = reported_count + #members
  return true
end

local function mark_for_notification(id, parent)
  save_parent(id, parent)
  redis.call('ZADD', untold, now_text, id)
  report_finished(id, parent)
end

-- Pins a parent that retention would remove. `letter` is the mark for what has expired.
local function pin_parent(id, letter)
  local parent = parse_parent(redis.call('HGET', parents, id))
  if letter and not has_mark(parent, letter) then
    mark(parent, letter)
    save_parent(id, parent)
  end
  if not redis.call('ZSCORE', leaving, id) then redis.call('ZADD', leaving, now_text, id) end
end
