--! keys: defs steps
--! args: max_values bytes_max ...2
--! flags: no-writes
--! returns: now, then for as many jobs as fit into the reply, nil or: numbers and data of checkpoints, 1 if more
--!   follow, numbers and data of unconsumed signals, the number of signals ever sent
-- Reads a page of checkpoints and signals. The arguments are pairs of a job id and the checkpoint number to start
-- after.
--@include lib/now
--@include steps/checkpoint_header
max_values, bytes_max = tonumber(max_values), tonumber(bytes_max)
local bytes, value_count = 0, 0

-- Values are read one by one, because each can be as large as a payload. The numbers of a replay can have gaps.
local function read_value(list, field_prefix, number, id)
  local text = redis.call('HGET', steps, field_prefix .. number .. ' ' .. id)
  if not text then return end
  list[#list + 1] = number
  list[#list + 1] = text
  bytes, value_count = bytes + #text, value_count + 1
end

local function has_room()
  return value_count < max_values and bytes < bytes_max
end

local function read_page(id, number)
  local header, checkpoints, signals = parse_checkpoint_header(id, redis.call('HGET', steps, 'h ' .. id)), {}, {}
  if header.is_deleted then header = parse_checkpoint_header(id, nil) end
  -- Return an unreadable checkpoint, which fails this job without failing the others in the call.
  if header.is_corrupt then checkpoints = { number + 1, '' } end
  while number < header.last and has_room() do
    number = number + 1
    read_value(checkpoints, 'r', number, id)
  end
  for unconsumed in string.gmatch(header.unconsumed, '%d+') do
    read_value(signals, 's', unconsumed, id)
  end
  return { checkpoints, number < header.last and 1 or 0, signals, header.signalled }
end

local reply = { now_text }
for arg_index = args_read + 1, #ARGV, 2 do
  if not has_room() then break end
  reply[#reply + 1] = redis.call('HEXISTS', defs, ARGV[arg_index]) == 1
    and read_page(ARGV[arg_index], tonumber(ARGV[arg_index + 1]))
end
return reply
