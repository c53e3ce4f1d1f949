-- Reads job definitions (type, options and payload) for a claim, within a limit on the size of its reply.
local BYTES_MAX = 512 * 1024 -- a soft limit: the chunk that crosses it is still returned
local CUT_BYTES = 32 * 1024 * 1024 -- a chunk is cut after the job that crosses this size

-- Returns the definitions of the first `ids` that fit, in order, with false for a missing job. Payload sizes are
-- unknown, so the first chunk is small, and later chunks are sized by the average so far.
local function read(ids)
  local definitions, bytes, chunk_size = {}, 0, 4
  while #definitions < #ids and bytes < BYTES_MAX do
    local chunk =
      redis.call('HMGET', Key.definitions, unpack(ids, #definitions + 1, math.min(#definitions + chunk_size, #ids)))
    local previous_count = #definitions
    for index = 1, #chunk do
      local definition = chunk[index]
      definitions[previous_count + index] = definition
      if definition then bytes = bytes + #definition end
      if bytes >= CUT_BYTES then return definitions end
    end
    local average_bytes = bytes / #definitions + 1 -- never 0, because it is a divisor
    -- Read as many as should still fit, but at most 25 in case the next ones are larger.
    chunk_size = math.max(1, math.min(25, math.floor((BYTES_MAX - bytes) / average_bytes)))
  end
  return definitions
end

return { BYTES_MAX = BYTES_MAX, read = read }
