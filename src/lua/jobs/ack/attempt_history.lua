-- `history` holds the attempts that did not complete a job. The first attempts are lines of one string under the job's
-- id. Later attempts go into a ring of fields `<id>#<slot>`, and `<id>#` counts them. Recording an attempt therefore
-- costs the same however many came before it.
local FIRST_ATTEMPTS, NEWEST_ATTEMPTS = 10, 50

-- An older release stored all attempts in the one string. This moves the surplus into the ring, once.
local function split_attempts(id, text)
  local first_lines, ring_count, ring_fields = {}, 0, {}
  for line in string.gmatch(text, '[^\n]*\n') do
    if #first_lines < FIRST_ATTEMPTS then
      first_lines[#first_lines + 1] = line
    else
      ring_fields[id .. '#' .. ring_count % NEWEST_ATTEMPTS] = line
      ring_count = ring_count + 1
    end
  end
  local fields = {}
  if ring_count > 0 then add(fields, id, table.concat(first_lines)) end
  for field, line in pairs(ring_fields) do
    add(fields, field, line)
  end
  write('HSET', history, fields)
  return ring_count
end

local function store_attempt(id, line)
  local ring_count = redis.call('HGET', history, id .. '#')
  if not ring_count then
    local text = redis.call('HGET', history, id) or ''
    local _, line_count = string.gsub(text, '\n', '')
    if line_count < FIRST_ATTEMPTS then return redis.call('HSET', history, id, text .. line) end
    ring_count = split_attempts(id, text)
  end
  redis.call('HSET', history, id .. '#', ring_count + 1, id .. '#' .. ring_count % NEWEST_ATTEMPTS, line)
end

-- Deletes the counters and ring fields. The caller deletes the strings under the ids.
local function delete_attempts(ids)
  local counters, fields = {}, {}
  for index, id in ipairs(ids) do
    counters[index] = id .. '#'
  end
  for index, ring_count in ipairs(read('HMGET', history, counters)) do
    if ring_count then fields[#fields + 1] = counters[index] end
    for slot = 1, math.min(ring_count or 0, NEWEST_ATTEMPTS) do
      fields[#fields + 1] = counters[index] .. (slot - 1)
    end
  end
  write('HDEL', history, fields)
end
