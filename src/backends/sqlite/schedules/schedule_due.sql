-- Lists the schedules whose check time (`look_at`) has come. It always returns at least one row, which carries the
-- store's time and the earliest check time of any schedule (`next_at`).
SELECT id, revision, look_at, body, now, (
  SELECT look_at FROM holdfast_schedule WHERE ns = :ns AND look_at IS NOT NULL ORDER BY look_at LIMIT 1
) AS next_at
FROM (SELECT :now AS now) LEFT JOIN (
  SELECT id, revision, look_at, body FROM holdfast_schedule
  WHERE ns = :ns AND look_at <= :now ORDER BY look_at LIMIT :limit
) ON true
