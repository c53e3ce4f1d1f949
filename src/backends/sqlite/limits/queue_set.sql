-- Stores a queue's policy in the `lane` table.
INSERT INTO holdfast_lane (
  ns, lane, paused, max_in_flight, rate_limit, rate_per_ms, rate_burst, rate_debt, rate_at, max_per_key, limited,
  pause_since, pause_by, pause_reason, pause_until, key_rate_limit, key_rate_per_ms, key_rate_burst, fair
)
VALUES (
  :ns, :queue, :paused, :max_in_flight, :rate_limit, :rate_per_ms, :rate_burst, :rate_debt, :rate_at, :max_per_key,
  :limited, :pause_since, :pause_by, :pause_reason, :pause_until, :key_rate_limit, :key_rate_per_ms, :key_rate_burst,
  :fair
)
ON CONFLICT (ns, lane) DO UPDATE SET
  paused = excluded.paused,
  max_in_flight = excluded.max_in_flight,
  rate_limit = excluded.rate_limit,
  rate_per_ms = excluded.rate_per_ms,
  rate_burst = excluded.rate_burst,
  rate_debt = excluded.rate_debt,
  rate_at = excluded.rate_at,
  max_per_key = excluded.max_per_key,
  limited = excluded.limited,
  pause_since = excluded.pause_since,
  pause_by = excluded.pause_by,
  pause_reason = excluded.pause_reason,
  pause_until = excluded.pause_until,
  key_rate_limit = excluded.key_rate_limit,
  key_rate_per_ms = excluded.key_rate_per_ms,
  key_rate_burst = excluded.key_rate_burst,
  fair = excluded.fair
