-- Stores a topic's enqueue rate limiter. `rate_debt` and `rate_at` are the state of its token bucket.
--! rows: queue text, rate_limit bigint, rate_per_ms bigint, rate_debt bigint, rate_at bigint
UPDATE holdfast.topic AS topic
SET
  rate_limit = input.rate_limit,
  rate_per_ms = input.rate_per_ms,
  rate_debt = input.rate_debt,
  rate_at = input.rate_at
FROM unnest(:rows) AS input (lane, rate_limit, rate_per_ms, rate_debt, rate_at)
WHERE topic.ns = :ns AND topic.lane = input.lane
