--! keys: defs steps stepped
--! args: id replay_id
--! returns: 1, or 0 when the job does not exist
-- Records a replay under the finished job that it continues, as a line `><replay id>` after the awaited signal names.
--@include steps/checkpoint_store
--@include lib/permissions
redis.call('ZCARD', stepped)
check_permissions(defs, MOVE_COMMANDS)
if redis.call('HEXISTS', defs, id) == 0 then return 0 end
local header, replay_line = checkpoint_store().open(id), '\n>' .. replay_id
if not string.find(header.awaits, replay_line, 1, true) then header.awaits = header.awaits .. replay_line end
Checkpoints.save()
return 1
