--! keys: meta events positions sent_even sent_odd
--! args:
--! flags: allow-oom
--! returns: the number of keys that existed
-- Deletes all keys of a stream partition. The server frees their memory in the background.
return redis.call('UNLINK', meta, events, positions, sent_even, sent_odd)
