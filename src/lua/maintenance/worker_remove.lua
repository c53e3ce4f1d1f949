-- Unregisters workers that have stopped.
--
--! keys: workers heartbeats
--! args per worker:
--!   worker_id
--! returns: the number of registered workers
--! flags: allow-oom

AssertType.hash(Key.workers)
AssertType.sorted_set(Key.heartbeats)
for _, worker_id in ipairs(ARGV) do
  redis.call('HDEL', Key.workers, worker_id)
  redis.call('ZREM', Key.heartbeats, worker_id)
end
return redis.call('ZCARD', Key.heartbeats)
