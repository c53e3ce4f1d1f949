--! keys: meta line
--! args: count
--! returns: 1 when the topic has so many partitions now
-- Changes the number of partitions, unless jobs of an earlier number are left. What is there stays where it is; new jobs go to another generation.
--@include topics/first_in_partition
--@include topics/partition_generations
local state = redis.call('HMGET', meta, 'partitions', 'before')
local letter, partitions = generation_of(state[1])
local old = generation_of(state[2])
if not letter then return 0 end
if partitions == tonumber(count) then return 1 end
if old and first_of(old) then return 0 end
redis.call('HSET', meta, 'before', state[1], 'partitions', (letter == 'a' and 'b' or 'a') .. count)
return 1
