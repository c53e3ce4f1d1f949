-- Lists the enqueue rate limiters (`gate`) and the topics. A topic stores its rate limiter in its own row.
SELECT
  lane, rate_limit, rate_per_ms, rate_debt, rate_at, partitions, partitions_before, first_line,
  floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now
FROM (
  SELECT lane, rate_limit, rate_per_ms, rate_debt, rate_at, partitions, partitions_before, first_line
  FROM holdfast.topic
  WHERE ns = :ns
  UNION ALL
  SELECT lane, rate_limit, rate_per_ms, rate_debt, rate_at, NULL, NULL, NULL
  FROM holdfast.gate
  WHERE ns = :ns AND topic IS NULL
) AS gate
ORDER BY lane
