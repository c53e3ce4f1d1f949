-- Deletes all keys of a stream partition. The server frees their memory in the background.
--
--! keys: meta events events_copy positions nonces_even nonces_odd
--! returns: the number of keys that existed
--! flags: allow-oom

return redis.call('UNLINK', Key.meta, Key.events, Key.events_copy, Key.positions, Key.nonces_even, Key.nonces_odd)
