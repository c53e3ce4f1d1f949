--! keys: defs steps
--! args: page bytes_max ...2
--! flags: no-writes
--! returns: now, then for as many of the jobs as one reply carries: nothing, or numbers and texts of records, 1 when more follow, numbers and texts of untaken signals, how many were ever sent
-- Reads a page of what jobs have stored of their steps: for each id, and the number behind which to begin.
--@include lib/now
--@include steps/checkpoint_header
page, bytes_max = tonumber(page), tonumber(bytes_max)
local bytes, count = 0, 0

-- One by one, since each may be as large as a payload. The numbers of a replay have gaps.
local function fetch(list, letter, number, id)
  local text = redis.call('HGET', steps, letter .. number .. ' ' .. id)
  if not text then return end
  list[#list + 1] = number
  list[#list + 1] = text
  bytes, count = bytes + #text, count + 1
end

local function has_room()
  return count < page and bytes < bytes_max
end

local function page_of(id, number)
  local shelf, records, signals = shelf_of(id, redis.call('HGET', steps, 'h ' .. id)), {}, {}
  if shelf.is_gone then shelf = shelf_of(id, nil) end
  -- A record that nobody can read fails this job, and none that is read beside it.
  if shelf.is_damaged then records = { number + 1, '' } end
  while number < shelf.last and has_room() do
    number = number + 1
    fetch(records, 'r', number, id)
  end
  for untaken in string.gmatch(shelf.untaken, '%d+') do fetch(signals, 's', untaken, id) end
  return { records, number < shelf.last and 1 or 0, signals, shelf.signalled }
end

local answer = { now_text }
for at = args_read + 1, #ARGV, 2 do
  if not has_room() then break end
  answer[#answer + 1] = redis.call('HEXISTS', defs, ARGV[at]) == 1 and page_of(ARGV[at], tonumber(ARGV[at + 1]))
end
return answer
