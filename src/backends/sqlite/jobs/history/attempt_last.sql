-- Reads the running attempt, or the attempt that completed the job. That attempt is stored in the job's own row.
-- `left_out` counts the attempts that `attempt_trim` deleted.
SELECT
  id, state, attempts AS attempt, worker_id, lease_epoch, started_at, updated_at, NULL AS finished_at,
  NULL AS duration_ms, left_out
FROM holdfast_job
WHERE ns = :ns AND id = :id
UNION ALL
SELECT id, state, attempts, worker_id, lease_epoch, started_at, updated_at, finished_at, duration_ms, left_out
FROM holdfast_archive
WHERE ns = :ns AND id = :id
LIMIT 1
