-- The columns of a queue's policy, given `now`. A timed pause that has run out is reported as not paused.
lane,
(paused AND (pause_until > now) IS NOT FALSE)::integer AS paused,
max_in_flight, rate_limit, rate_per_ms, rate_burst, rate_debt, rate_at, max_per_key, limited::integer, parked_after,
pause_since, pause_by, pause_reason, pause_until, key_rate_limit, key_rate_per_ms, key_rate_burst, last_turn,
scan_after, fair::integer, by_key::integer, is_rescanning::integer, now
