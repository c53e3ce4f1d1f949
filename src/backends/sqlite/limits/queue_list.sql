-- Lists the queue policies, plus a placeholder row per topic. This saves callers a query to see if there are topics.
SELECT
  0 AS is_topic,
  --@include policy_columns
FROM holdfast_lane
WHERE ns = :ns
UNION ALL
SELECT
  1, lane, 0, NULL, NULL, NULL, NULL, 0, 0, NULL, 0, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 0, 0, 0, :now
FROM holdfast_topic
WHERE ns = :ns
