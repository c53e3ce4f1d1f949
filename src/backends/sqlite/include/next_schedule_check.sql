-- Selects a schedule's columns and the time of the next check of any schedule (`next_at`).
SELECT
  id, revision, look_at, body, now,
  (
    SELECT look_at
    FROM holdfast_schedule
    WHERE ns = :ns AND look_at IS NOT NULL
    ORDER BY look_at
    LIMIT 1
  ) AS next_at
