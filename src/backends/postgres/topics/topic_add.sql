-- Registers a queue as a topic, unless it is one already. The topic takes over the queue's enqueue rate limiter
-- (`gate`). A `rate_limit` of 0 means no limit.
--! rows: queue text, partitions integer
INSERT INTO holdfast.topic (ns, lane, partitions, first_line, rate_limit, rate_per_ms, rate_debt, rate_at)
SELECT
  :ns, input.lane, input.partitions, 0, coalesce(gate.rate_limit, 0), coalesce(gate.rate_per_ms, 1),
  coalesce(gate.rate_debt, 0), coalesce(gate.rate_at, 0)
FROM unnest(:rows) AS input (lane, partitions)
LEFT JOIN holdfast.gate AS gate ON gate.ns = :ns AND gate.lane = input.lane
ON CONFLICT DO NOTHING
