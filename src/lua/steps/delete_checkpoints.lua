-- How shelves go. `stepped` has the id of each by the time at which upkeep looks whether its job is still there: a release that knows no steps
-- removes jobs without them, and a process may die between the records of a replay and its job.
local next_look = string.format('%.0f', now + 86400000)
-- Fields that one script removes, about: 200 jobs may have two million, and the server does nothing else meanwhile. The rest is left to upkeep.
local room = 20000

local function clear(shelf)
  local tail, fields, numbered = ' ' .. shelf.id, { 'h ' .. shelf.id }, {}
  for number = 1, shelf.last do fields[number + 1] = 'r' .. number .. tail end
  for number in string.gmatch(shelf.untaken, '%d+') do fields[#fields + 1] = 's' .. number .. tail end
  for number = 1, shelf.signalled do numbered[number] = 'n' .. number .. tail end
  for number, digest in ipairs(read('HMGET', steps, numbered)) do
    if digest then add(fields, numbered[number], 'k' .. digest .. tail) end
  end
  write('HDEL', steps, fields)
  redis.call('ZREM', stepped, shelf.id)
  room = room - #fields
end

function Shelves.drop(ids)
  local fields = {}
  for index, id in ipairs(ids) do fields[index] = 'h ' .. id end
  for index, text in ipairs(read('HMGET', steps, fields)) do
    local shelf = text and shelf_of(ids[index], text)
    if shelf and room > 0 then
      clear(shelf)
    elseif shelf and not shelf.is_gone then
      redis.call('HSET', steps, fields[index], '-' .. text)
      redis.call('ZADD', stepped, 0, shelf.id)
    end
  end
end

-- Removes shelves without a job; answers whether there may be more.
function Shelves.sweep()
  local LOOKS_MAX = 500
  local due, kept = redis.call('ZRANGEBYSCORE', stepped, '-inf', now, 'LIMIT', 0, LOOKS_MAX), {}
  for _, id in ipairs(due) do
    if room <= 0 then break end
    local shelf = shelf_of(id, redis.call('HGET', steps, 'h ' .. id))
    if shelf.is_gone or redis.call('HEXISTS', defs, id) == 0 then clear(shelf) else add(kept, next_look, id) end
  end
  write('ZADD', stepped, kept)
  return room <= 0 or #due == LOOKS_MAX
end
