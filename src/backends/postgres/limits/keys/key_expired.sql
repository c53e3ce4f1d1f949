-- Lists the keys whose pause has ended and whose token bucket is full again.
--! args: queue text, until bigint, limit bigint
SELECT key FROM holdfast.key_state WHERE ns = $1 AND lane = $2::text AND limited_until <= $3::bigint
ORDER BY limited_until LIMIT $4::bigint
