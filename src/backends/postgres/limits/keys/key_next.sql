-- Lists the keys that have parked jobs and are neither paused nor rate limited, in the order in which to serve them.
--! args: queue text, limit bigint, offset bigint
SELECT key, rank_priority, rank_at, rank_seq, served, wake_at, limited_until, rate_debt, rate_at, rate_of, settings
FROM holdfast.key_state WHERE ns = $1 AND lane = $2::text AND rank_seq IS NOT NULL AND wake_at IS NULL
ORDER BY rank_priority, rank_at, rank_seq LIMIT $3::bigint OFFSET $4::bigint
