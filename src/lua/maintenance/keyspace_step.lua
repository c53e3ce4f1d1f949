-- Ends a migration step: releases the lock and advances the layout version. The version stays if the lock has expired,
-- or if another process has changed the version.
--
--! keys: keyspace keyspace_lock
--! args:
--!   token         the value with which the caller took the lock
--!   version       the version that the step started from
--!   next_version  the new version, or empty to only release the lock
--! returns: 1 if the version was advanced, else 0
--! flags: allow-oom

local stored_version = redis.call('GET', Key.keyspace)
if redis.call('GET', Key.keyspace_lock) ~= token then return 0 end
redis.call('DEL', Key.keyspace_lock)
if next_version == '' or stored_version ~= version then return 0 end
redis.call('SET', Key.keyspace, next_version)
return 1
