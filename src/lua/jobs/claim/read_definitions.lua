-- Reads job definitions (type, options and payload) for a claim, within a limit on the size of its reply.
local BYTES_MAX = 512 * 1024 -- a soft limit: the chunk that crosses it is still returned
local CUT_BYTES = 32 * 1024 * 1024 -- a chunk is cut after the job that crosses this size

local function read_values(...)
  return redis.call('HMGET', Key.definitions, ...)
end

local function read_values_or_sizes(...)
  local chunk = {}
  for index, id in ipairs({ ... }) do
    local size = redis.call('HSTRLEN', Key.definitions, id)
    chunk[index] = size >= ClaimSize.LARGE_BYTES and size or redis.call('HGET', Key.definitions, id)
  end
  return chunk
end

-- Returns the definitions of the first `ids` that fit, in order, with false for a missing job. Payload sizes are
-- unknown, so the first chunk is small, and later chunks are sized by the average so far.
local function read_chunks(ids, read_chunk)
  local definitions, bytes, chunk_size = {}, 0, 4
  while #definitions < #ids and bytes < BYTES_MAX do
    local chunk = read_chunk(unpack(ids, #definitions + 1, math.min(#definitions + chunk_size, #ids)))
    local previous_count = #definitions
    for index = 1, #chunk do
      local definition = chunk[index]
      definitions[previous_count + index] = definition
      if definition then bytes = bytes + (type(definition) == 'number' and definition or #definition) end
      if bytes >= CUT_BYTES then return definitions end
    end
    local average_bytes = bytes / #definitions + 1 -- never 0, because it is a divisor
    -- Read as many as should still fit, but at most 25 in case the next ones are larger.
    chunk_size = math.max(1, math.min(25, math.floor((BYTES_MAX - bytes) / average_bytes)))
  end
  return definitions
end

local function read(ids)
  return read_chunks(ids, read_values)
end

-- Like `read`, for a claim that does not look at the definitions. If the first one is large, each large definition is
-- replaced by its size, and the client reads it (large-definitions.ts). Small jobs thus pay for one check per claim.
-- The permission for HSTRLEN is optional.
local function read_for_reply(ids)
  local is_large = ids[1]
    and redis.acl_check_cmd('HSTRLEN', Key.definitions, ids[1])
    and redis.call('HSTRLEN', Key.definitions, ids[1]) >= ClaimSize.LARGE_BYTES
  return read_chunks(ids, is_large and read_values_or_sizes or read_values)
end

return { BYTES_MAX = BYTES_MAX, read = read, read_for_reply = read_for_reply }
