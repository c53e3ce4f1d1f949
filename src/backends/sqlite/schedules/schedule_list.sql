-- Lists one page of schedules by id. It always returns at least one row, which carries the store's time and the
-- earliest check time (`look_at`) of any schedule as `next_at`.
--@include next_schedule_check
FROM (SELECT :now AS now)
LEFT JOIN (
  SELECT id, revision, look_at, body
  FROM holdfast_schedule
  WHERE ns = :ns AND id > :after
  ORDER BY id
  LIMIT :limit
) ON true
