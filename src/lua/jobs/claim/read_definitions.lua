-- Reads job definitions until the reply is full. The size of each chunk is estimated from the definitions read so far.
local BYTES_MAX = 524288

local function read_definitions(ids)
  local all, bytes, chunk = {}, 0, 4
  while #all < #ids and bytes < BYTES_MAX do
    local part = redis.call('HMGET', defs, unpack(ids, #all + 1, math.min(#all + chunk, #ids)))
    local before = #all
    for index = 1, #part do
      local def = part[index]
      all[before + index] = def
      if def then bytes = bytes + #def end
    end
    chunk = math.max(1, math.min(250, math.floor((BYTES_MAX - bytes) / (bytes / #all + 1))))
  end
  return all
end
