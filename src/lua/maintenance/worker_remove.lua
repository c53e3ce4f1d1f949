--! keys: workers beats
--! args: ...
--! flags: allow-oom
--! returns: the number of registered workers
-- Unregisters workers that have stopped. The arguments are worker ids. The first two commands check the key types.
redis.call('HLEN', workers)
redis.call('ZCARD', beats)
for _, worker_id in ipairs(ARGV) do
  redis.call('HDEL', workers, worker_id)
  redis.call('ZREM', beats, worker_id)
end
return redis.call('ZCARD', beats)
