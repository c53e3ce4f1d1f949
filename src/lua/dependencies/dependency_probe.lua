--! keys: untold leaving questions ...3
--! args:
--! flags: no-writes
--! returns: per queue, 1 if `dependency_due` has work there
-- Checks many queues on one server in one call. Each queue has three keys.
--@include lib/now
local function is_due(set)
  local at = redis.call('ZRANGE', set, 0, 0, 'WITHSCORES')[2]
  return at and tonumber(at) <= now
end
local due_flags = { (is_due(untold) or is_due(leaving) or is_due(questions)) and 1 or 0 }
for at = 4, #KEYS, 3 do
  due_flags[#due_flags + 1] = (is_due(KEYS[at]) or is_due(KEYS[at + 1]) or is_due(KEYS[at + 2])) and 1 or 0
end
return due_flags
