--! keys: positions
--! args: group join
--! flags: allow-oom
--! returns: 1 when it was there
-- Forgets where a group is in a partition, unless it has joined again after `join`.
local joined = string.match(redis.call('HGET', positions, group) or '', '^%d+')
if not joined or tonumber(joined) > tonumber(join) then return 0 end
return math.min(1, redis.call('HDEL', positions, group, group .. '\ncrashes'))
