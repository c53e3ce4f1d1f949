-- Lists the schedules whose check time (`look_at`) has come. It always returns at least one row, which carries the
-- store's time and the earliest check time of any schedule (`next_at`).
--@include next_schedule_check
FROM (SELECT :now AS now)
LEFT JOIN (
  SELECT id, revision, look_at, body
  FROM holdfast_schedule
  WHERE ns = :ns AND look_at <= :now
  ORDER BY look_at
  LIMIT :limit
) ON true
