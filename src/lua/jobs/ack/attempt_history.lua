-- `history` holds the attempts that did not complete a job. The first attempts are lines of one string under the job's
-- id. Later attempts go into a ring of fields `<id>#<slot>`, and `<id>#` counts them. Recording an attempt therefore
-- costs the same however many came before it.
local FIRST_ATTEMPTS, NEWEST_ATTEMPTS = 10, 50

-- An older release stored all attempts in the one string. This moves the surplus into the ring, once.
local function split_attempts(id, text)
  local first, count, newest = {}, 0, {}
  for line in string.gmatch(text, '[^\n]*\n') do
    if #first < FIRST_ATTEMPTS then
      first[#first + 1] = line
    else
      newest[id .. '#' .. count % NEWEST_ATTEMPTS] = line
      count = count + 1
    end
  end
  local fields = {}
  if count > 0 then add(fields, id, table.concat(first)) end
  for field, line in pairs(newest) do add(fields, field, line) end
  write('HSET', history, fields)
  return count
end

local function store_attempt(id, line)
  local count = redis.call('HGET', history, id .. '#')
  if not count then
    local text = redis.call('HGET', history, id) or ''
    local _, lines = string.gsub(text, '\n', '')
    if lines < FIRST_ATTEMPTS then return redis.call('HSET', history, id, text .. line) end
    count = split_attempts(id, text)
  end
  redis.call('HSET', history, id .. '#', count + 1, id .. '#' .. count % NEWEST_ATTEMPTS, line)
end

-- Deletes the counters and ring fields. The caller deletes the strings under the ids.
local function delete_attempts(ids)
  local counters, fields = {}, {}
  for index, id in ipairs(ids) do counters[index] = id .. '#' end
  for index, count in ipairs(read('HMGET', history, counters)) do
    if count then fields[#fields + 1] = counters[index] end
    for place = 1, math.min(count or 0, NEWEST_ATTEMPTS) do fields[#fields + 1] = counters[index] .. (place - 1) end
  end
  write('HDEL', history, fields)
end
