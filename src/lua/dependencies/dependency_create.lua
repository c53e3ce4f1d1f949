--! keys: meta defs run scheduled retrying aside terms parents children untold leaving
--! args: ...2
--! flags: allow-oom
--! returns: for each link how its parent stands: a letter as in state.lua, and behind it the replay that has made it good
-- Notes jobs under those that they wait for: for each link parent and child. Where nobody noticed an end, as processes of an earlier release do, this does.
--@include lib/now
--@include dependencies/parent_record
--@include jobs/read/state_letters
--@include dependencies/resolve_by_replay
--@include lib/permissions
redis.call('HLEN', meta)
redis.call('HLEN', terms)
permit(meta, MOVES)
local ids, answers, has_noted = {}, {}, false
for at = 1, #ARGV, 2 do ids[#ids + 1] = ARGV[at] end

local function is_noted(id, child)
  for _, letter in ipairs({ ' a', ' b', ' c' }) do
    if redis.call('ZSCORE', children, id .. letter .. child) then return true end
  end
  return false
end

local ENDED = { c = 'C', k = 'K', d = 'D' }
local known, fresh = {}, {}
-- How the parent stands, and the letter of those who know that.
local function look(id, letter)
  local parent, state = parent_of(redis.call('HGET', parents, id)), ENDED[letter]
  local by = state and state ~= 'C' and made_good_by(id)
  spread(id, parent)
  if by then
    letter = letter .. by
    mark(parent, 'g')
  end
  if state and parent.state == '-' then
    parent.state = state
    if has_mark(parent, 'n') then has_to_tell(id, parent) end
  end
  mark(parent, 'n')
  keep_parent(id, parent)
  return { answer = letter, level = not state and ' a' or has_mark(parent, 'g') and ' c' or ' b' }
end

for index, letter in ipairs(state_letters(ids)) do
  local id, child = ids[index], ARGV[index * 2]
  answers[index] = letter
  if letter ~= 'n' then
    known[id] = known[id] or look(id, letter)
    answers[index], has_noted = known[id].answer, true
    -- While it has not ended nobody was told.
    if known[id].level == ' a' or not is_noted(id, child) then add(fresh, 0, id .. known[id].level .. child) end
  end
end
write('ZADD', children, fresh)
if has_noted then redis.call('HSET', meta, 'linked', 1) end
return answers
