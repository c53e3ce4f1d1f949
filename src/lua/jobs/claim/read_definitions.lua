-- As many definitions as a reply should carry, in chunks that grow with what the first ones showed.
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
