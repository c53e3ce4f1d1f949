-- Locks the enqueue rate limiters, which serializes enqueues until commit. The time is read after the lock is acquired.
--! rows: queue text
SELECT
  lane, rate_limit, rate_per_ms, rate_debt, rate_at, partitions, partitions_before, first_line,
  floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now
FROM (
  SELECT *
  FROM (
    SELECT lane, rate_limit, rate_per_ms, rate_debt, rate_at, partitions, partitions_before, first_line
    FROM holdfast.topic
    WHERE ns = :ns AND lane = ANY (:queue)
    ORDER BY lane
    FOR NO KEY UPDATE
  ) AS topic
  UNION ALL
  SELECT *
  FROM (
    SELECT lane, rate_limit, rate_per_ms, rate_debt, rate_at, NULL::integer, NULL::integer, NULL::integer
    FROM holdfast.gate
    WHERE ns = :ns AND lane = ANY (:queue) AND topic IS NULL
    ORDER BY lane
    FOR NO KEY UPDATE
  ) AS gate
) AS locked
