--@include dependencies/child_record
-- Children of which the time to ask has come. Of one whose parents are all of its lane, and stored with it, this script sees itself that they live.
local LONGEST_MS, OPEN_MAX, RUNNING_MS, LOOKED_AT = 3600000, 2000, 60000, 100

local function next_look(looks)
  return string.format('%.0f', now + math.min(LONGEST_MS, 2000 * 2 ^ looks))
end

-- Whether it waits for one at least that has not ended, and for none that ended badly, or without a word.
local function is_in_order(text)
  local ids, is_open = {}, false
  local _, near = string.match(text, TOGETHER)
  for parent in string.gmatch(near or '', '%S+') do ids[#ids + 1] = parent end
  local runs = read('HMGET', run, ids)
  for index, record in ipairs(read('HMGET', parents, ids)) do
    local is_living = record and string.find(record, '^%-') and not string.find(runs[index] or '', '^[CKD]')
    if is_living and not runs[index] then is_living = redis.call('HEXISTS', defs, ids[index]) == 1 end
    if not is_living and not string.find(record or '', '^C') then return false end
    is_open = is_open or is_living
  end
  return is_open
end

-- It waits no more. While it lives it takes the parents with it that are only kept for it; otherwise somebody has to look after these.
local function ask_no_more(id)
  local text = redis.call('HGET', released, id)
  if text and string.find(redis.call('HGET', run, id) or '', '^[RXQW]') then
    redis.call('ZADD', questions, string.format('%.0f', now + RUNNING_MS), id)
    return
  end
  for parent in string.gmatch(text or '', ' (%S+)') do hold(parent) end
  redis.call('ZREM', questions, id)
  redis.call('HDEL', waits, id)
  write('ZREM', open_parents, open_parents_of(id, CHUNK))
end

local function ask_again(id, text)
  local looks, rest = string.match(text, '^(%d%d?) (.*)$')
  redis.call('HSET', waits, id, math.min(looks + 1, 12) .. ' ' .. rest)
  redis.call('ZADD', questions, next_look(looks + 1), id)
end

-- Up to `limit` that ask, each with the parents that it waits for; and whether more are to be looked at.
local function asking_children(limit)
  local due = redis.call('ZRANGEBYSCORE', questions, '-inf', now, 'LIMIT', 0, LOOKED_AT)
  local asking, open = {}, 0
  for index, id in ipairs(due) do
    if #asking >= limit or open >= OPEN_MAX then return asking, false end
    local text = redis.call('HGET', waits, id)
    if not text or not string.find(text, '^%d%d? ') or redis.call('HEXISTS', run, id) == 1 or not redis.call('ZSCORE', aside, id) then
      ask_no_more(id)
    elseif is_in_order(text) then
      ask_again(id, text)
    else
      text = spread_waiting(id, text)
      local entry, members = { id }, open_parents_of(id, CHUNK)
      for place, member in ipairs(members) do entry[place + 1] = string.sub(member, #id + 2) end
      asking[#asking + 1] = entry
      open = open + #members
      ask_again(id, text)
    end
  end
  return asking, #due == LOOKED_AT
end
