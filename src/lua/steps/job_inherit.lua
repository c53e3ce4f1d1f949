--! keys: defs steps stepped
--! args: id ...3
--! returns: 1, or 0 when the job is there already: nothing was done
-- Stores records that a replay takes over, before its job is enqueued. Without records it removes them again: the job was not accepted.
--@include steps/checkpoint_store
--@include steps/checkpoint_arguments
--@include lib/permissions
local count = (#ARGV - args_read) / 3
check_records(args_read + 1, count)
redis.call('ZCARD', stepped)
permit(defs, MOVES)
if redis.call('HEXISTS', defs, id) == 1 then return 0 end
if count == 0 then shelves().drop({ id }) else shelves().record(id, ARGV, args_read + 1, count) end
Shelves.save()
return 1
