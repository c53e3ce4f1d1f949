--! keys: meta fifo ready scheduled retrying leases parked topic_meta ...2
--! args: partitions
--! returns: 1 if the queue became a topic, 0 if it already was one or has unfinished jobs
-- Turns a queue into a topic, and moves its finished jobs there. The named keys are followed by pairs of a queue key
-- and the matching topic key. The plain queue is left paused and with the rate limiter flag set, so that no process can
-- enqueue or claim there.
--@include lib/sequence_flags
if redis.call('HEXISTS', meta, 'topic') == 1 then return 0 end
if redis.call('EXISTS', fifo, ready, scheduled, retrying, leases, parked) > 0 then return 0 end
redis.call('HLEN', topic_meta)
for key_index = 9, #KEYS, 2 do
  local key, topic_key = KEYS[key_index], KEYS[key_index + 1]
  if redis.call('EXISTS', key) == 1 then redis.call('RENAME', key, topic_key) end
end
redis.call('HSET', topic_meta, 'partitions', 'a' .. partitions)
redis.call('HSET', meta, 'topic', 1, 'paused', 1, 'sequence', string.format('%.0f', RATE_LIMITER_FLAG))
return 1
