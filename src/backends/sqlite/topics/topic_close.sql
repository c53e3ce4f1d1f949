-- Gives the topic an enqueue rate limiter (`gate`) whose bucket never refills, which keeps plain jobs out. Its one
-- token per hour is spent at `rate_at` 8640000000000000, the largest possible date. Release 0.1.0 may have changed or
-- deleted this row, so maintenance restores it.
INSERT INTO holdfast_gate (ns, lane, rate_limit, rate_per_ms, rate_debt, rate_at, topic)
SELECT :ns, :queue, 1, 3600000, 3600000, 8640000000000000, 1
WHERE NOT EXISTS (
  SELECT 1
  FROM holdfast_gate
  WHERE ns = :ns
    AND lane = :queue
    AND topic = 1
    AND rate_at = 8640000000000000
)
ON CONFLICT (ns, lane) DO UPDATE SET
  rate_limit = excluded.rate_limit,
  rate_per_ms = excluded.rate_per_ms,
  rate_debt = excluded.rate_debt,
  rate_at = excluded.rate_at,
  topic = excluded.topic
