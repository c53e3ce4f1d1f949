-- Checks ACL permissions without running any command.
--
--! keys: meta
--! args per command:
--!   command_line  the command with sample arguments, such as `hget K K`, where K stands for the key
--! returns: the commands that this user may not run on this key
--! flags: no-writes

local missing = {}
for _, command_line in ipairs(ARGV) do
  local command = {}
  for word in string.gmatch(command_line, '%S+') do
    command[#command + 1] = word == 'K' and Key.meta or word
  end
  -- The check raises an error for a command that the server does not have. No ACL rule can grant such a command.
  local is_known, is_allowed = pcall(redis.acl_check_cmd, unpack(command))
  if is_known and not is_allowed then missing[#missing + 1] = command[1] end
end
return missing
