-- Deletes checkpoints and signals. `stepped` holds the id of every job that has some, scored by the time at which
-- maintenance checks that the job still exists. Orphans are possible: a release without steps deletes only the job, and
-- a process can die between storing a replay's checkpoints and enqueuing the replay.
local next_check = string.format('%.0f', now + 86400000)
-- The approximate number of fields that one script deletes. 200 jobs can have two million fields, and Redis is blocked
-- meanwhile. Maintenance deletes the rest.
local room = 20000

local function clear(stored)
  local tail, fields, numbered = ' ' .. stored.id, { 'h ' .. stored.id }, {}
  for number = 1, stored.last do fields[number + 1] = 'r' .. number .. tail end
  for number in string.gmatch(stored.unconsumed, '%d+') do fields[#fields + 1] = 's' .. number .. tail end
  for number = 1, stored.signalled do numbered[number] = 'n' .. number .. tail end
  for number, digest in ipairs(read('HMGET', steps, numbered)) do
    if digest then add(fields, numbered[number], 'k' .. digest .. tail) end
  end
  write('HDEL', steps, fields)
  redis.call('ZREM', stepped, stored.id)
  room = room - #fields
end

function Checkpoints.drop(ids)
  local fields = {}
  for index, id in ipairs(ids) do fields[index] = 'h ' .. id end
  for index, text in ipairs(read('HMGET', steps, fields)) do
    local stored = text and parse_checkpoint_header(ids[index], text)
    if stored and room > 0 then
      clear(stored)
    elseif stored and not stored.is_gone then
      redis.call('HSET', steps, fields[index], '-' .. text)
      redis.call('ZADD', stepped, 0, stored.id)
    end
  end
end

-- Deletes the checkpoints of jobs that no longer exist. Returns whether there may be more.
function Checkpoints.sweep()
  local SCAN_MAX = 500
  local due, kept = redis.call('ZRANGEBYSCORE', stepped, '-inf', now, 'LIMIT', 0, SCAN_MAX), {}
  for _, id in ipairs(due) do
    if room <= 0 then break end
    local stored = parse_checkpoint_header(id, redis.call('HGET', steps, 'h ' .. id))
    if stored.is_gone or redis.call('HEXISTS', defs, id) == 0 then clear(stored) else add(kept, next_check, id) end
  end
  write('ZADD', stepped, kept)
  return room <= 0 or #due == SCAN_MAX
end
