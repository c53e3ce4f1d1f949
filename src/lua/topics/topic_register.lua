-- Turns a queue into a topic, and moves its finished jobs there. The plain queue is left paused and with the rate
-- limiter flag set, so that no process can enqueue or claim there.
--
--! keys: meta fifo ready scheduled retrying leases parked topic_meta
--! keys per key to move: key topic_key
--! args:
--!   partitions  the number of partitions
--! returns: 1 if the queue became a topic, 0 if it already was one or has unfinished jobs

if redis.call('HEXISTS', Key.meta, Meta.IS_TOPIC) == 1 then return 0 end
if redis.call('EXISTS', Key.fifo, Key.ready, Key.scheduled, Key.retrying, Key.leases, Key.parked) > 0 then return 0 end
AssertType.hash(Key.topic_meta)

-- The pairs follow the eight named keys.
for key_index = 9, #KEYS, 2 do
  local key, topic_key = KEYS[key_index], KEYS[key_index + 1]
  if redis.call('EXISTS', key) == 1 then redis.call('RENAME', key, topic_key) end
end
redis.call('HSET', Key.topic_meta, Meta.GENERATION, Generation.FIRST .. partitions)
redis.call('HSET', Key.meta, Meta.IS_TOPIC, 1, Meta.PAUSE, 1, Meta.SEQUENCE, Format.integer(Sequence.RATE_LIMITER_FLAG))
return 1
