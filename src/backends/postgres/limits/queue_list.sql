-- Lists queue policies. It adds a placeholder row for each topic, which saves the caller a second query.
SELECT lane, paused, max_in_flight, rate_limit, rate_per_ms, rate_burst, rate_debt, rate_at, max_per_key, limited, parked_after,
  pause_since, pause_by, pause_reason, is_topic,
  floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now
FROM (
  SELECT lane, paused::integer, max_in_flight, rate_limit, rate_per_ms, rate_burst, rate_debt, rate_at, max_per_key, limited::integer,
    parked_after, pause_since, pause_by, pause_reason, 0 AS is_topic
  FROM holdfast.lane WHERE ns = $1
  UNION ALL
  SELECT lane, 0, NULL, NULL, NULL, NULL, 0, 0, NULL, 0, '', NULL, NULL, NULL, 1 FROM holdfast.topic WHERE ns = $1
) AS policy
ORDER BY is_topic, lane
