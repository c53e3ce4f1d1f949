--! keys: meta
--! args: ...
--! flags: no-writes
--! returns: of the commands named, those that this user may not send with this key
-- Asks the server without sending any of them. Each comes with its arguments, such as `hget K K`, where K stands for the key.
local missing = {}
redis.call('EXISTS', meta)
for at = 1, #ARGV do
  local command = {}
  for word in string.gmatch(ARGV[at], '%S+') do command[#command + 1] = word == 'K' and meta or word end
  if not redis.acl_check_cmd(unpack(command)) then missing[#missing + 1] = command[1] end
end
return missing
