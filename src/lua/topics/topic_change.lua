-- Changes a topic's partition count, unless jobs from before the previous change remain. Existing jobs stay in their
-- partitions, and new jobs go to a new generation of partitions.
--
--! keys: meta partition_queues
--! args:
--!   count  the new number of partitions
--! returns: 1 if the topic now has that many partitions, else 0
--@include topics/partitions

local generations = redis.call('HMGET', Key.meta, Meta.GENERATION, Meta.OLD_GENERATION)
local generation, current_count = parse_generation(generations[1])
local old_generation = parse_generation(generations[2])
if not generation then return 0 end
if current_count == tonumber(count) then return 1 end
if old_generation and first_in_partition(old_generation) then return 0 end
local next_generation = generation == Generation.FIRST and Generation.SECOND or Generation.FIRST
redis.call('HSET', Key.meta, Meta.OLD_GENERATION, generations[1], Meta.GENERATION, next_generation .. count)
return 1
