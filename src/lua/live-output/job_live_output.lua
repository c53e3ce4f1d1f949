--! keys: defs run scheduled retrying aside steps
--! args: page_chunks page_bytes ...2
--! flags: no-writes
--! returns: for as many jobs as fit into the reply, nil or: the state (see state_letters.lua), the end of the last
--!   chunk, the chunks
-- Reads a page of live output per job. The arguments are pairs of a job id and the position to start after.
--@include jobs/read/state_letters
--@include live-output/output_header
page_chunks, page_bytes = tonumber(page_chunks), tonumber(page_bytes)
local reply_chunks, reply_bytes = 0, 0

-- Returns a chunk and its end.
local function read_chunk(header, number)
  local chunk = redis.call('HGET', steps, chunk_field(header, number))
  local chunk_end = tonumber(string.match(chunk or '', '^(%d+) '))
  if not chunk_end then error({ err = 'HOLDFAST_DAMAGED a chunk of live output is missing or malformed' }) end
  return chunk, chunk_end
end

-- Returns the number of the first chunk that ends after the position. Every chunk holds at least one value, so few
-- candidates remain for a viewer that is near the start or has nearly caught up.
local function find_first_chunk(header, after)
  local low, high = math.max(1, header.count - (header.last - after) + 1), math.min(header.count, after + 1)
  while low < high do
    local middle = math.floor((low + high) / 2)
    local _, chunk_end = read_chunk(header, middle)
    if chunk_end > after then
      high = middle
    else
      low = middle + 1
    end
  end
  return low
end

-- Chunks are read one by one, because each can be as large as a page.
local function read_chunks(header, after)
  local chunks, bytes = {}, 0
  if after >= header.last then return chunks end
  for number = find_first_chunk(header, after), header.count do
    chunks[#chunks + 1] = read_chunk(header, number)
    bytes = bytes + #chunks[#chunks]
    if #chunks >= page_chunks or bytes >= page_bytes then break end
  end
  reply_chunks, reply_bytes = reply_chunks + #chunks, reply_bytes + bytes
  return chunks
end

local function read_page(id, after)
  local state = state_letters({ id })[1]
  if state == 'n' then return false end
  local header = parse_output_header(id, redis.call('HGET', steps, 'o ' .. id))
  if not header or header.sequence ~= output_sequence(redis.call('HGET', run, id)) then return { state, 0, {} } end
  return { state, header.last, read_chunks(header, after) }
end

local reply = {}
for arg_index = args_read + 1, #ARGV, 2 do
  reply[#reply + 1] = read_page(ARGV[arg_index], tonumber(ARGV[arg_index + 1]))
  if reply_chunks >= page_chunks or reply_bytes >= page_bytes then break end
end
return reply
