--! keys: keyspace lock
--! args: token version next
--! flags: allow-oom
--! returns: 1 if the version was advanced
-- Ends a migration step and releases the lock. If `next` is given, it advances the version, unless the lock has expired
-- or another process has changed the version.
local found = redis.call('GET', keyspace)
if redis.call('GET', lock) ~= token then return 0 end
redis.call('DEL', lock)
if next == '' or found ~= version then return 0 end
redis.call('SET', keyspace, next)
return 1
