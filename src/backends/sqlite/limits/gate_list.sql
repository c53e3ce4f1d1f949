-- Lists the enqueue rate limiters (`gate`) and the topics. A topic stores its rate limiter in its own row.
SELECT lane, rate_limit, rate_per_ms, rate_debt, rate_at, partitions, partitions_before, first_line, :now AS now
FROM holdfast_topic
WHERE ns = :ns
UNION ALL
SELECT lane, rate_limit, rate_per_ms, rate_debt, rate_at, NULL, NULL, NULL, :now
FROM holdfast_gate
WHERE ns = :ns AND topic IS NULL
