-- Lists the concurrency keys that have parked jobs and are neither paused nor rate limited, in the order in which to
-- serve them.
-- `type` is empty, or selects the jobs that were deferred for workers with that handler.
--! args: queue text, limit bigint
--! rows: type text
SELECT next.*
FROM unnest(:rows) AS input (job_type)
CROSS JOIN LATERAL (
  SELECT key, rank_priority, rank_at, rank_seq, served, wake_at, limited_until, rate_debt, rate_at, rate_of, settings
  FROM holdfast.key_state
  WHERE ns = :ns
    AND lane = :queue
    AND type = input.job_type
    AND rank_seq IS NOT NULL
    AND wake_at IS NULL
  ORDER BY rank_priority, rank_at, rank_seq
  LIMIT :limit
) AS next
