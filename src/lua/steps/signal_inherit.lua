--! keys: defs steps stepped
--! args: id ...3
--! returns: 1, or 0 when the job already exists and nothing was stored
-- Stores the signals that a replay takes over, before the replay is enqueued. Each is a key, a name as JSON and a
-- value.
--@include steps/checkpoint_store
--@include lib/permissions
redis.call('ZCARD', stepped)
check_permissions(defs, MOVE_COMMANDS)
if redis.call('HEXISTS', defs, id) == 1 then return 0 end
local header = checkpoint_store().open(id)
for arg_index = args_read + 1, #ARGV, 3 do
  local signal_key, name, value = unpack(ARGV, arg_index, arg_index + 2)
  local digest = redis.sha1hex(signal_key)
  local is_resent = redis.call('HEXISTS', steps, 'k' .. digest .. ' ' .. id) == 1
  if not is_resent then Checkpoints.signal(header, name .. '\n' .. value, digest) end
end
Checkpoints.save()
return 1
