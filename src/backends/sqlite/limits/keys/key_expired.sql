-- Lists the concurrency keys whose pause has ended and whose token bucket is full again.
SELECT key
FROM holdfast_key_state INDEXED BY holdfast_key_state_limited
WHERE ns = :ns AND lane = :queue AND limited_until <= :until
ORDER BY limited_until
LIMIT :limit
