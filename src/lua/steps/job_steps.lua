--! keys: defs steps
--! args: page bytes_max ...2
--! flags: no-writes
--! returns: now, then for as many jobs as fit into the reply, nil or: numbers and data of checkpoints, 1 if more follow, numbers and data of unconsumed signals, the number of signals ever sent
-- Reads a page of checkpoints and signals. The arguments are pairs of a job id and the checkpoint number to start
-- after.
--@include lib/now
--@include steps/checkpoint_header
page, bytes_max = tonumber(page), tonumber(bytes_max)
local bytes, count = 0, 0

-- Values are read one by one, because each can be as large as a payload. The numbers of a replay can have gaps.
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
  local stored, records, signals = parse_checkpoint_header(id, redis.call('HGET', steps, 'h ' .. id)), {}, {}
  if stored.is_gone then stored = parse_checkpoint_header(id, nil) end
  -- Return an unreadable checkpoint, which fails this job without failing the others in the call.
  if stored.is_corrupt then records = { number + 1, '' } end
  while number < stored.last and has_room() do
    number = number + 1
    fetch(records, 'r', number, id)
  end
  for unconsumed in string.gmatch(stored.unconsumed, '%d+') do fetch(signals, 's', unconsumed, id) end
  return { records, number < stored.last and 1 or 0, signals, stored.signalled }
end

local reply = { now_text }
for at = args_read + 1, #ARGV, 2 do
  if not has_room() then break end
  reply[#reply + 1] = redis.call('HEXISTS', defs, ARGV[at]) == 1 and page_of(ARGV[at], tonumber(ARGV[at + 1]))
end
return reply
