--! keys: streams
--! args: stream
--! flags: allow-oom
--! returns: 1 if the stream existed
-- Deletes a stream's record. The caller deletes the partitions first, because only the record tells how many there are.
return redis.call('HDEL', streams, stream)
