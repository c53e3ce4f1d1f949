-- Reads a queue's policy (the `lane` table) and the state of its limits. SQLite needs no row lock, because it allows
-- only one write transaction at a time.
SELECT lane, paused, max_in_flight, rate_limit, rate_per_ms, rate_burst, rate_debt, rate_at, max_per_key, limited, parked_after,
  pause_since, pause_by, pause_reason, :now AS now
FROM holdfast_lane WHERE ns = :ns AND lane = :queue
