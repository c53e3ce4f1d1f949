-- Registers a queue as a topic, unless it is one already. The topic takes over the queue's enqueue rate limiter
-- (`gate`). A `rate_limit` of 0 means no limit.
INSERT INTO holdfast_topic (ns, lane, partitions, first_line, rate_limit, rate_per_ms, rate_debt, rate_at)
SELECT
  :ns, :queue, :partitions, 0, coalesce(gate.rate_limit, 0), coalesce(gate.rate_per_ms, 1), coalesce(gate.rate_debt, 0),
  coalesce(gate.rate_at, 0)
FROM (SELECT 1)
LEFT JOIN holdfast_gate AS gate ON gate.ns = :ns AND gate.lane = :queue
-- Without a WHERE clause, SQLite could parse the ON of ON CONFLICT as a join condition.
WHERE true
ON CONFLICT DO NOTHING
