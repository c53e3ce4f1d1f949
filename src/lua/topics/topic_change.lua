--! keys: meta line
--! args: count
--! returns: 1 if the topic now has `count` partitions
-- Changes the partition count, unless jobs from before the previous change remain. Existing jobs stay in their
-- partitions, and new jobs go to a new generation.
--@include topics/first_in_partition
--@include topics/partition_generations
local generations = redis.call('HMGET', meta, 'partitions', 'before')
local generation, current_count = parse_generation(generations[1])
local old_generation = parse_generation(generations[2])
if not generation then return 0 end
if current_count == tonumber(count) then return 1 end
if old_generation and first_in_partition(old_generation) then return 0 end
redis.call('HSET', meta, 'before', generations[1], 'partitions', (generation == 'a' and 'b' or 'a') .. count)
return 1
