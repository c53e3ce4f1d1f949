-- Lists the concurrency keys that have parked jobs and are neither paused nor rate limited, in the order in which to
-- serve them.
-- `type` is empty, or selects the jobs that were deferred for workers with that handler.
SELECT key, rank_priority, rank_at, rank_seq, served, wake_at, limited_until, rate_debt, rate_at, rate_of, settings
FROM holdfast_key_state INDEXED BY holdfast_key_state_next
WHERE ns = :ns
  AND lane = :queue
  AND type = :type
  AND rank_seq IS NOT NULL
  AND wake_at IS NULL
ORDER BY rank_priority, rank_at, rank_seq
LIMIT :limit
