-- Stores the checkpoints that a replay inherits, before the replay is enqueued. Called without checkpoints, it deletes
-- them again, for a replay that was rejected.
--
--! keys: definitions steps step_index
--! args:
--!   id  the replay
--! args per checkpoint:
--!   number
--!   consumed_signal  the number of the signal that the step received, or empty
--!   data             the step's description and result
--! returns: 1, or 0 if the replay already exists and nothing was done
--@include steps/step_store lib/permissions

local count = (#ARGV - args_read) / ArgCount.CHECKPOINT
check_checkpoints(ARGV, args_read + 1, count)
AssertType.sorted_set(Key.step_index)
check_permissions(Key.definitions, MOVE_COMMANDS)
if redis.call('HEXISTS', Key.definitions, id) == 1 then return 0 end

if count == 0 then
  get_step_store().drop({ id })
else
  get_step_store().record(id, ARGV, args_read + 1, count)
end
-- `get_step_store` has set `step_store`, which buffers new checkpoints until now.
step_store.save()
return 1
