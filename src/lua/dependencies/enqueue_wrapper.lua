--@include lib/now
--@include dependencies/parent_record
--@include dependencies/child_record
-- Around a script that stores jobs, where some have links. Behind its own arguments a text for each of these, at the end how many there are: its place,
-- policy or -, priority, delay, run_at or -, and the job of this lane that it replays; then behind a | each whom it waits for and who waits for it, those of
-- this lane without its name. If all that is said is that another one waits for it: its place, a | and that one.
-- The letter of a job is h where all that it waits for was stored by this call: then none of these can have ended before.
local CHILDREN_NEAR, PARENTS_NEAR = 5, 10
local LINKS = '^(%d+) (%S) (%S+) (%S+) (%S+) ([^|]*)|([^|]*)|(.*)$'
local given, own = ARGV, {}
for index = 1, #given - 1 - given[#given] do own[index] = given[index] end

local held, asking, open, noted, records, is_stored, is_near, letters, after = {}, {}, {}, {}, {}, {}, {}, {}, 1
local first_question = string.format('%.0f', now + 2000)

-- Whether all of these, and how many, are among `known`.
local function count_known(ids, known)
  local count = 0
  for id in string.gmatch(ids, '%S+') do
    if not known[id] then return end
    count = count + 1
  end
  return count
end

local function whole(id)
  return string.find(id, '/', 1, true) and id or lane .. '/' .. id
end

local function enter_links(text, answer, sequence)
  local at, only = string.match(text, '^(%d+)|(.+)$')
  -- One call can carry the same id twice, from concurrent replays. Only the entry that was stored has links.
  if not string.find(answer, '^[qs]', tonumber(string.match(text, '^%d+'))) then return end
  if at and is_stored[only] then
    is_near[own[at * 3 - 2]] = true
    return add(records, own[at * 3 - 2], '-n 0  ' .. only)
  end
  if at then text = at .. ' - 0 0 - ||' .. only end
  local place, policy, priority, delay, run_at, replayed, ahead, behind = string.match(text, LINKS)
  local id = own[place * 3 - 2]
  if ahead ~= '' then
    local waiting, count = '0 ' .. policy .. ' - ' .. priority .. ' ' .. delay .. ' ' .. run_at, count_known(ahead, is_stored)
    if count then
      letters[#letters + 1] = string.sub(answer, after, place - 1) .. 'h'
      after = place + 1
    end
    if count and count <= PARENTS_NEAR and count_known(ahead, is_near) then
      waiting = waiting .. ' ' .. string.format('%014.0f', sequence + place) .. ' ' .. ahead
    else
      for parent in string.gmatch(ahead, '%S+') do add(open, 0, id .. ' ' .. whole(parent)) end
    end
    add(held, id, waiting)
    add(asking, first_question, id)
  end
  if behind ~= '' then
    is_near[id] = (count_known(behind, is_stored) or CHILDREN_NEAR + 1) <= CHILDREN_NEAR
    if not is_near[id] then
      for child in string.gmatch(behind, '%S+') do add(noted, 0, id .. ' a' .. whole(child)) end
    end
    add(records, id, '-n 0 ' .. replayed .. (is_near[id] and ' ' .. behind or ''))
  elseif replayed ~= '' then
    add(records, id, '- 0 ' .. replayed)
  end
end

local function run_linked()
local ARGV = own
--@script
end
local answer = run_linked()
if answer.err then return answer end
for place in string.gmatch(answer[1], '()[qs]') do is_stored[own[place * 3 - 2]] = true end
-- Before the first of this call, without what gate.lua adds.
local sequence = redis.call('HGET', meta, 'sequence') % 1000000000000000 - #answer[1]
for at = #own + 1, #given - 1 do enter_links(given[at], answer[1], sequence) end
answer[1] = table.concat(letters) .. string.sub(answer[1], after)
write('HSET', waits, held)
write('HSET', parents, records)
for key, list in pairs({ [questions] = asking, [open_parents] = open, [children] = noted }) do write('ZADD', key, list) end
redis.call('HSET', meta, 'linked', 1)
return answer
