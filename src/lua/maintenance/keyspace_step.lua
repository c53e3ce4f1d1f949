--! keys: keyspace lock
--! args: token version next_version
--! flags: allow-oom
--! returns: 1 if the version was advanced
-- Ends a migration step and releases the lock. If `next_version` is given, it advances the version, unless the lock has
-- expired or another process has changed the version.
local stored_version = redis.call('GET', keyspace)
if redis.call('GET', lock) ~= token then return 0 end
redis.call('DEL', lock)
if next_version == '' or stored_version ~= version then return 0 end
redis.call('SET', keyspace, next_version)
return 1
