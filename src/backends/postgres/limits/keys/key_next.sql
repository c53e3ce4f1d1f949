-- Lists the keys that have parked jobs and are neither paused nor rate limited, in the order in which to serve them.
-- `type` is empty, or selects the jobs that were deferred for workers with that handler.
--! args: queue text, limit bigint
--! rows: type text
SELECT next.* FROM unnest($4::text[]) AS input (wanted) CROSS JOIN LATERAL (
  SELECT key, rank_priority, rank_at, rank_seq, served, wake_at, limited_until, rate_debt, rate_at, rate_of, settings
  FROM holdfast.key_state WHERE ns = $1 AND lane = $2::text AND type = input.wanted AND rank_seq IS NOT NULL AND wake_at IS NULL
  ORDER BY rank_priority, rank_at, rank_seq LIMIT $3::bigint
) AS next
