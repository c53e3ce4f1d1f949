-- The attempts of a job that did not complete it, in `history`: the first ones as lines of one text under its id; behind them each has a field of its
-- own, `<id>#<place>`, of which there are so many, used in turn. `<id>#` counts those. So an attempt costs the same however many there were.
local FIRST_ATTEMPTS, NEWEST_ATTEMPTS = 10, 50

-- Processes of an older release keep all in the text: what is too much there moves behind it, once.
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

local function keep_attempt(id, line)
  local count = redis.call('HGET', history, id .. '#')
  if not count then
    local text = redis.call('HGET', history, id) or ''
    local _, lines = string.gsub(text, '\n', '')
    if lines < FIRST_ATTEMPTS then return redis.call('HSET', history, id, text .. line) end
    count = split_attempts(id, text)
  end
  redis.call('HSET', history, id .. '#', count + 1, id .. '#' .. count % NEWEST_ATTEMPTS, line)
end

-- What jobs have beside the text.
local function forget_attempts(ids)
  local counters, fields = {}, {}
  for index, id in ipairs(ids) do counters[index] = id .. '#' end
  for index, count in ipairs(read('HMGET', history, counters)) do
    if count then fields[#fields + 1] = counters[index] end
    for place = 1, math.min(count or 0, NEWEST_ATTEMPTS) do fields[#fields + 1] = counters[index] .. (place - 1) end
  end
  write('HDEL', history, fields)
end
