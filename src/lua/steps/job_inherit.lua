--! keys: defs steps stepped
--! args: id ...3
--! returns: 1, or 0 if the job already exists and nothing was done
-- Stores the checkpoints that a replay inherits, before the replay is enqueued. Called without checkpoints, it deletes
-- them again, for a replay that was rejected.
--@include steps/checkpoint_store
--@include steps/checkpoint_arguments
--@include lib/permissions
local count = (#ARGV - args_read) / 3
check_checkpoints(args_read + 1, count)
redis.call('ZCARD', stepped)
check_permissions(defs, MOVE_COMMANDS)
if redis.call('HEXISTS', defs, id) == 1 then return 0 end
if count == 0 then
  checkpoint_store().drop({ id })
else
  checkpoint_store().record(id, ARGV, args_read + 1, count)
end
Checkpoints.save()
return 1
