--! keys: untold leaving questions ...3
--! args:
--! flags: no-writes
--! returns: for each lane 1 when `dependency_due` has something to name there
-- Looks at many lanes of one server in one call, three keys a lane.
--@include lib/now
local function is_due(set)
  local at = redis.call('ZRANGE', set, 0, 0, 'WITHSCORES')[2]
  return at and tonumber(at) <= now
end
local found = { (is_due(untold) or is_due(leaving) or is_due(questions)) and 1 or 0 }
for at = 4, #KEYS, 3 do
  found[#found + 1] = (is_due(KEYS[at]) or is_due(KEYS[at + 1]) or is_due(KEYS[at + 2])) and 1 or 0
end
return found
