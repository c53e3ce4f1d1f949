-- Checks ACL permissions before the first write. Otherwise a script could remove a job from one key and then be denied
-- adding it to the next. A check costs half as much as a command, so the most frequent calls check only the commands
-- that follow their first write.

-- The commands that moving a job between keys can send.
local MOVE_COMMANDS = { 'HSET', 'HSETNX', 'HDEL', 'HINCRBY', 'ZADD', 'ZREM', 'ZREMRANGEBYRANK', 'LTRIM', 'LSET', 'DEL' }
local are_permissions_checked = false

-- Checks the commands against any key of the script. Only the first call has an effect.
local function check_permissions(key, commands)
  if are_permissions_checked then return end
  are_permissions_checked = true
  for _, command in ipairs(commands) do
    -- Redis 8.6 and later check the argument count, so every command passed here must accept three arguments.
    -- The key is the padding because DEL treats each argument as a key.
    -- Sending a denied command raises the server's own error.
    -- @guard redis-checks-permissions-before-writing
    if not redis.acl_check_cmd(command, key, key, key) then redis.call(command, key, '0', '0') end
  end
end
