-- Stores a topic's enqueue rate limiter. `rate_debt` and `rate_at` are the state of its token bucket.
UPDATE holdfast_topic
SET
  rate_limit = :rate_limit,
  rate_per_ms = :rate_per_ms,
  rate_debt = :rate_debt,
  rate_at = :rate_at
WHERE ns = :ns AND lane = :queue
