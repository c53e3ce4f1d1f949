-- Looks at what the user may send before anything is written: where a right was withdrawn, a script that has taken a job off its list could
-- not put it on the next one. To ask costs half of what a command does, so the most usual calls ask only for what they send behind their first write.
local MOVES = { 'HSET', 'HSETNX', 'HDEL', 'HINCRBY', 'ZADD', 'ZREM', 'ZREMRANGEBYRANK', 'LTRIM', 'LSET', 'DEL' }
local PLAIN_MOVES = { 'ZADD', 'LTRIM', 'HSET', 'ZREM' }
local has_asked = false

-- Once a script, with any of its keys. `count`: of the commands, the first ones.
local function permit(key, commands, count)
  if has_asked then return end
  has_asked = true
  for index = 1, count or #commands do
    local command = commands[index]
    -- Redis 8.6 and later check the argument count, so every command passed here must accept three arguments.
    -- The key is the padding because DEL treats each argument as a key. Sending a denied command raises the server's own error.
    -- @guard redis-checks-permissions-before-writing
    if not redis.acl_check_cmd(command, key, key, key) then redis.call(command, key, '0', '0') end
  end
end
