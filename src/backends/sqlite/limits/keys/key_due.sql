-- Lists the concurrency keys with parked jobs whose pause or rate limit has ended.
SELECT key
FROM holdfast_key_state INDEXED BY holdfast_key_state_wake
WHERE ns = :ns AND lane = :queue AND wake_at <= :until
ORDER BY wake_at
LIMIT :limit
