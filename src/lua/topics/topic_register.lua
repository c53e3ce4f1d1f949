--! keys: meta fifo ready scheduled retrying leases parked topic_meta ...2
--! args: partitions
--! returns: 1 when the lane is a topic now, 0 when it was one or holds jobs that have not ended
-- Makes a lane a topic, and moves what has ended there: behind the named keys are pairs of one of the lane and that of the topic.
-- The lane itself is left paused, and with the sequence of one that counts what it accepts: so nobody stores or starts a job there.
--@include lib/sequence_flags
if redis.call('HEXISTS', meta, 'topic') == 1 then return 0 end
if redis.call('EXISTS', fifo, ready, scheduled, retrying, leases, parked) > 0 then return 0 end
redis.call('HLEN', topic_meta)
for at = 9, #KEYS, 2 do
  if redis.call('EXISTS', KEYS[at]) == 1 then redis.call('RENAME', KEYS[at], KEYS[at + 1]) end
end
redis.call('HSET', topic_meta, 'partitions', 'a' .. partitions)
redis.call('HSET', meta, 'topic', 1, 'paused', 1, 'sequence', string.format('%.0f', GATED))
return 1
