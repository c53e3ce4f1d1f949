-- Stores a queue's enqueue rate limiter (`gate`). `rate_debt` and `rate_at` are the state of its token bucket.
--! rows: queue text, rate_limit bigint, rate_per_ms bigint, rate_debt bigint, rate_at bigint
INSERT INTO holdfast.gate (ns, lane, rate_limit, rate_per_ms, rate_debt, rate_at)
SELECT :ns, lane, rate_limit, rate_per_ms, rate_debt, rate_at
FROM unnest(:rows) AS input (lane, rate_limit, rate_per_ms, rate_debt, rate_at)
ORDER BY lane
ON CONFLICT (ns, lane) DO UPDATE SET
  rate_limit = excluded.rate_limit,
  rate_per_ms = excluded.rate_per_ms,
  rate_debt = excluded.rate_debt,
  rate_at = excluded.rate_at
