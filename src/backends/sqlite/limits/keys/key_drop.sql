-- Deletes the state of idle concurrency keys.
DELETE FROM holdfast_key_state
WHERE ns = :ns AND lane = :queue AND key = :key
