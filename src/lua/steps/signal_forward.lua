--! keys: defs steps stepped
--! args: id replay
--! returns: 1, or 0 when the job does not exist
-- Records a replay under the finished job that it continues, as a line `><replay id>` after the awaited signal names.
--@include steps/checkpoint_store
--@include lib/permissions
redis.call('ZCARD', stepped)
check_permissions(defs, MOVE_COMMANDS)
if redis.call('HEXISTS', defs, id) == 0 then return 0 end
local stored, line = checkpoint_store().open(id), '\n>' .. replay
if not string.find(stored.awaits, line, 1, true) then stored.awaits = stored.awaits .. line end
Checkpoints.save()
return 1
