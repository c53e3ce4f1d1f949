--! keys: defs steps stepped
--! args: id replay
--! returns: 1, or 0 when the job does not exist
-- Records a replay under the finished job that it continues, as a line `><replay id>` after the awaited signal names.
--@include steps/checkpoint_store
--@include lib/permissions
redis.call('ZCARD', stepped)
permit(defs, MOVES)
if redis.call('HEXISTS', defs, id) == 0 then return 0 end
local shelf, line = shelves().open(id), '\n>' .. replay
if not string.find(shelf.awaits, line, 1, true) then shelf.awaits = shelf.awaits .. line end
Shelves.save()
return 1
