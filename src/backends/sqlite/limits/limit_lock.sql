-- Reads a queue's policy (the `lane` table) and the state of its limits. SQLite needs no row lock, because it allows
-- only one write transaction at a time.
SELECT
  --@include policy_columns
FROM holdfast_lane
WHERE ns = :ns AND lane = :queue
