--! keys: positions
--! args: group join
--! flags: allow-oom
--! returns: 1 if the position existed
-- Deletes a group's position in a partition, unless the group has joined again after `join`.
local stored_join = string.match(redis.call('HGET', positions, group) or '', '^%d+')
if not stored_join or tonumber(stored_join) > tonumber(join) then return 0 end
return math.min(1, redis.call('HDEL', positions, group, group .. '\ncrashes'))
