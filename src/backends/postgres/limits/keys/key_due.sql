-- Lists the keys with parked jobs whose pause or rate limit has ended.
--! args: queue text, until bigint, limit bigint
SELECT key FROM holdfast.key_state WHERE ns = $1 AND lane = $2::text AND wake_at <= $3::bigint
ORDER BY wake_at LIMIT $4::bigint
