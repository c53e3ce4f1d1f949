-- Reads job definitions until the reply is full. The size of each chunk is estimated from the definitions read so far.
local BYTES_MAX = 524288

local function read_definitions(ids)
  local definitions, bytes, chunk_size = {}, 0, 4
  while #definitions < #ids and bytes < BYTES_MAX do
    local chunk = redis.call('HMGET', defs, unpack(ids, #definitions + 1, math.min(#definitions + chunk_size, #ids)))
    local previous_count = #definitions
    for index = 1, #chunk do
      local def = chunk[index]
      definitions[previous_count + index] = def
      if def then bytes = bytes + #def end
    end
    local average_bytes = bytes / #definitions + 1
    chunk_size = math.max(1, math.min(250, math.floor((BYTES_MAX - bytes) / average_bytes)))
  end
  return definitions
end
