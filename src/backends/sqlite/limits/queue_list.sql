-- Lists the queue policies, plus a placeholder row per topic. This saves callers a query to see if there are topics.
SELECT lane, paused, max_in_flight, rate_limit, rate_per_ms, rate_burst, rate_debt, rate_at, max_per_key, limited, parked_after,
  pause_since, pause_by, pause_reason, 0 AS is_topic, :now AS now
FROM holdfast_lane WHERE ns = :ns
UNION ALL
SELECT lane, 0, NULL, NULL, NULL, NULL, 0, 0, NULL, 0, '', NULL, NULL, NULL, 1, :now FROM holdfast_topic WHERE ns = :ns
