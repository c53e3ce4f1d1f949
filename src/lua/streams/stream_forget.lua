-- Deletes a stream's record. The caller deletes the partitions first, because only the record tells how many there are.
--
--! keys: streams
--! args:
--!   stream
--! returns: 1 if the stream existed, else 0
--! flags: allow-oom

return redis.call('HDEL', Key.streams, stream)
