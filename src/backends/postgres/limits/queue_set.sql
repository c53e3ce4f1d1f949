-- Stores queue policies.
--! rows: queue text, paused integer, max_in_flight bigint, rate_limit bigint, rate_per_ms bigint, rate_burst bigint
--! rows: rate_debt bigint, rate_at bigint, max_per_key bigint, limited integer, pause_since bigint, pause_by text
--! rows: pause_reason text, pause_until bigint, key_rate_limit bigint, key_rate_per_ms bigint, key_rate_burst bigint
--! rows: fair integer
INSERT INTO holdfast.lane (
  ns, lane, paused, max_in_flight, rate_limit, rate_per_ms, rate_burst, rate_debt, rate_at, max_per_key, limited,
  pause_since, pause_by, pause_reason, pause_until, key_rate_limit, key_rate_per_ms, key_rate_burst, fair
)
SELECT
  :ns, lane, paused <> 0, max_in_flight, rate_limit, rate_per_ms, rate_burst, rate_debt, rate_at, max_per_key,
  limited <> 0, pause_since, pause_by, pause_reason, pause_until, key_rate_limit, key_rate_per_ms, key_rate_burst,
  fair <> 0
FROM unnest(:rows) AS input (
  lane, paused, max_in_flight, rate_limit, rate_per_ms, rate_burst, rate_debt, rate_at, max_per_key, limited,
  pause_since, pause_by, pause_reason, pause_until, key_rate_limit, key_rate_per_ms, key_rate_burst, fair
)
ORDER BY lane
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
