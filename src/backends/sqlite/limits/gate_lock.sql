-- Reads a queue's enqueue rate limiter (`gate`), or its topic row if the queue is a topic. SQLite needs no row lock,
-- because it allows only one write transaction at a time.
SELECT lane, rate_limit, rate_per_ms, rate_debt, rate_at, partitions, partitions_before, first_line, :now AS now
FROM holdfast_topic
WHERE ns = :ns AND lane = :queue
UNION ALL
SELECT lane, rate_limit, rate_per_ms, rate_debt, rate_at, NULL, NULL, NULL, :now
FROM holdfast_gate
WHERE ns = :ns AND lane = :queue AND topic IS NULL
LIMIT 1
