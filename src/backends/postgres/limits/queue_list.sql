-- Lists queue policies. It adds a placeholder row for each topic, which saves the caller a second query.
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
SELECT
  0 AS is_topic,
  --@include policy_columns
FROM holdfast.lane, clock
WHERE ns = :ns
UNION ALL
SELECT
  1, lane, 0, NULL, NULL, NULL, NULL, 0, 0, NULL, 0, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 0, 0, 0, now
FROM holdfast.topic, clock
WHERE ns = :ns
ORDER BY is_topic, lane
