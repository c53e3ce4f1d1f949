-- Lists the concurrency keys whose pause has ended and whose token bucket is full again.
--! args: queue text, until bigint, limit bigint
SELECT key
FROM holdfast.key_state
WHERE ns = :ns AND lane = :queue AND limited_until <= :until
ORDER BY limited_until
LIMIT :limit
