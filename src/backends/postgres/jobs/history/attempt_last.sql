-- Reads the running or completing attempt, which is stored in the job's own row. `left_out` counts the attempts that
-- `attempt_trim` deleted.
--! rows: id text
SELECT
  id, state, attempts AS attempt, worker_id, lease_epoch, started_at, updated_at, NULL::bigint AS finished_at,
  NULL::float8 AS duration_ms, left_out
FROM
  --@include jobs_by_id
UNION ALL
SELECT id, state, attempts, worker_id, lease_epoch, started_at, updated_at, finished_at, duration_ms, left_out
FROM holdfast.archive
WHERE ns + 0 = :ns AND id = ANY (:id)
