-- Lists the concurrency keys with parked jobs whose pause or rate limit has ended.
--! args: queue text, until bigint, limit bigint
SELECT key
FROM holdfast.key_state
WHERE ns = :ns AND lane = :queue AND wake_at <= :until
ORDER BY wake_at
LIMIT :limit
