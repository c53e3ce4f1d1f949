--! keys: meta
--! args: ...
--! flags: no-writes
--! returns: the listed commands that this user may not run on this key
-- Checks ACL permissions without running any command. Each argument is a command with its arguments, such as `hget K
-- K`, where K stands for the key.
local missing = {}
redis.call('EXISTS', meta)
for _, command_line in ipairs(ARGV) do
  local command = {}
  for word in string.gmatch(command_line, '%S+') do
    command[#command + 1] = word == 'K' and meta or word
  end
  if not redis.acl_check_cmd(unpack(command)) then missing[#missing + 1] = command[1] end
end
return missing
