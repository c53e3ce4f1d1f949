--! keys: meta line
--! args: count
--! returns: 1 if the topic now has `count` partitions
-- Changes the partition count, unless jobs from before the previous change remain. Existing jobs stay in their
-- partitions, and new jobs go to a new generation.
--@include topics/first_in_partition
--@include topics/partition_generations
local state = redis.call('HMGET', meta, 'partitions', 'before')
local letter, partitions = parse_generation(state[1])
local old = parse_generation(state[2])
if not letter then return 0 end
if partitions == tonumber(count) then return 1 end
if old and first_in_partition(old) then return 0 end
redis.call('HSET', meta, 'before', state[1], 'partitions', (letter == 'a' and 'b' or 'a') .. count)
return 1
