-- The columns of a queue's policy. A timed pause that has run out is reported as not paused.
lane,
paused AND coalesce(pause_until > :now, 1) AS paused,
max_in_flight, rate_limit, rate_per_ms, rate_burst, rate_debt, rate_at, max_per_key, limited, parked_after, pause_since,
pause_by, pause_reason, pause_until, key_rate_limit, key_rate_per_ms, key_rate_burst, last_turn, scan_after, fair,
by_key, is_rescanning, :now AS now
