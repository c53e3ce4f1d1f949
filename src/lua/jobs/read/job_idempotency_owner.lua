-- Finds the job that owns an idempotency key.
--
--! keys: idempotency_owners
--! args:
--!   idempotency_key  the key as the producer passed it
--! returns: the id of the job, or an empty string
--! flags: no-writes

return redis.call('HGET', Key.idempotency_owners, idempotency_key) or ''
