--! keys: meta defs run scheduled retrying aside terms parents children untold leaving
--! args: ...2
--! flags: allow-oom
--! returns: the parent's state per dependency: a letter as in jobs/read/state_letters.lua, then the id of the replay
--!   that resolved it, if any
-- Registers children with their parents. The arguments are pairs of parent and child. It also detects a parent that
-- finished without being marked, which happens when an earlier release finishes it.
--@include lib/now
--@include dependencies/parent_record
--@include jobs/read/state_letters
--@include dependencies/resolve_by_replay
--@include lib/permissions
redis.call('HLEN', meta)
redis.call('HLEN', terms)
check_permissions(meta, MOVE_COMMANDS)
local ids, replies, has_registered = {}, {}, false
for offset = 1, #ARGV, 2 do
  ids[#ids + 1] = ARGV[offset]
end

local function is_registered(id, child)
  for _, letter in ipairs({ ' a', ' b', ' c' }) do
    if redis.call('ZSCORE', children, id .. letter .. child) then return true end
  end
  return false
end

local FINISHED = { c = 'C', k = 'K', d = 'D' }
local registered, new_members = {}, {}
-- Marks a job as a parent. Returns its state for the reply, and the notification letter for its new children.
local function register_parent(id, letter)
  local parent, state = parse_parent(redis.call('HGET', parents, id)), FINISHED[letter]
  local replay_id = state and state ~= 'C' and resolved_by(id)
  index_children(id, parent)
  if replay_id then
    letter = letter .. replay_id
    mark(parent, 'g')
  end
  if state and parent.state == '-' then
    parent.state = state
    if has_mark(parent, 'n') then mark_for_notification(id, parent) end
  end
  mark(parent, 'n')
  save_parent(id, parent)
  local notification = ' b'
  if not state then
    notification = ' a'
  elseif has_mark(parent, 'g') then
    notification = ' c'
  end
  return { reply = letter, notification = notification }
end

for index, letter in ipairs(state_letters(ids)) do
  local id, child = ids[index], ARGV[index * 2]
  replies[index] = letter
  if letter ~= 'n' then
    registered[id] = registered[id] or register_parent(id, letter)
    replies[index], has_registered = registered[id].reply, true
    -- While the parent is unfinished, no child can be stored under another letter.
    if registered[id].notification == ' a' or not is_registered(id, child) then
      add(new_members, 0, id .. registered[id].notification .. child)
    end
  end
end
write('ZADD', children, new_members)
if has_registered then redis.call('HSET', meta, 'linked', 1) end
return replies
