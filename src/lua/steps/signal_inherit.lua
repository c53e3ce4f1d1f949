-- Stores the signals that a replay takes over, before the replay is enqueued.
--
--! keys: definitions steps step_index
--! args:
--!   id  the replay
--! args per signal:
--!   signal_key  deduplicates the signal
--!   name        the signal's name, as JSON
--!   value       its value, with its `Encoding`
--! returns: 1, or 0 if the replay already exists and nothing was stored
--@include steps/step_store lib/permissions

AssertType.sorted_set(Key.step_index)
check_permissions(Key.definitions, MOVE_COMMANDS)
if redis.call('HEXISTS', Key.definitions, id) == 1 then return 0 end

local header = get_step_store().open(id)
for arg_index = args_read + 1, #ARGV, 3 do
  local signal_key, name, value = unpack(ARGV, arg_index, arg_index + 2)
  local digest = redis.sha1hex(signal_key)
  local is_resent = redis.call('HEXISTS', Key.steps, StepField.SEEN_KEY .. digest .. ' ' .. id) == 1
  if not is_resent then step_store.signal(header, name .. '\n' .. value, digest) end
end
step_store.save()
return 1
