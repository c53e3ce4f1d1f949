-- Closes a topic to ordinary enqueues with a rate limiter that never refills. 0.1.0 may have overwritten the row, so an
-- existing one is reset. `gate` holds the enqueue rate limiters. This one allows one job per hour, has used that job,
-- and starts refilling at the largest possible date (8640000000000000).
--! rows: queue text
INSERT INTO holdfast.gate (ns, lane, rate_limit, rate_per_ms, rate_debt, rate_at, topic)
SELECT :ns, input.lane, 1, 3600000, 3600000, 8640000000000000, true
FROM unnest(:queue) AS input (lane)
WHERE NOT EXISTS (
  SELECT FROM holdfast.gate AS gate
  WHERE gate.ns = :ns
    AND gate.lane = input.lane
    AND gate.topic
    AND gate.rate_at = 8640000000000000
)
ORDER BY input.lane
ON CONFLICT (ns, lane) DO UPDATE SET
  rate_limit = excluded.rate_limit,
  rate_per_ms = excluded.rate_per_ms,
  rate_debt = excluded.rate_debt,
  rate_at = excluded.rate_at,
  topic = excluded.topic
