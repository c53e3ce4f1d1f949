-- Applies writes that `holdfast move` has prepared, if that run of the command still has these keys closed. A call may
-- fail halfway, because the next run starts by deleting everything.
--
--! keys: closed
--! keys per write: key
--! args:
--!   fence  the text of the caller's mark
--! more args: per write, its command, the number of its arguments, and those arguments
--! returns: 1, or 0 if the mark has changed

local bulk = require('lib/bulk')

if redis.call('GET', Key.closed) ~= fence then return 0 end

local last_arg = args_read
for key_index = 2, #KEYS do
  local key, command, first_arg = KEYS[key_index], ARGV[last_arg + 1], last_arg + 3
  last_arg = last_arg + 2 + ARGV[last_arg + 2]
  if command == 'UNLINK' then
    redis.call('UNLINK', key)
  elseif command == 'ZADD' then
    redis.call('ZADD', key, 'NX', unpack(ARGV, first_arg, last_arg)) -- a member keeps its first score
  else
    bulk.write(command, key, { unpack(ARGV, first_arg, last_arg) })
  end
end
return 1
