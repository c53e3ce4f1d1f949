-- Deletes a consumer group's position in a partition, unless the group has joined again since it was dropped.
-- A group gets a higher join number each time it joins the stream.
--
--! keys: positions
--! args:
--!   group
--!   join  the join number of the group that was dropped
--! returns: 1 if the position was deleted, else 0
--! flags: allow-oom

local stored_join = GroupPosition.join(redis.call('HGET', Key.positions, group) or '')
if not stored_join or tonumber(stored_join) > tonumber(join) then return 0 end
-- A second field records the crashes of the group's consumers. It is deleted too, but is not counted.
return math.min(1, redis.call('HDEL', Key.positions, group, group .. GroupPosition.CRASHES_SUFFIX))
