-- Reads the running or completing attempt, which is stored in the job's own row. `left_out` counts the attempts that
-- `attempt_trim` deleted.
--! rows: id text
SELECT
  id, coalesce(batch_state, state) AS state, coalesce(batch_attempts, attempts) AS attempt,
  coalesce(batch_worker_id, worker_id) AS worker_id, coalesce(batch_epoch, lease_epoch) AS lease_epoch,
  coalesce(batch_started_at, started_at) AS started_at, coalesce(batch_started_at, updated_at) AS updated_at,
  NULL::bigint AS finished_at, NULL::float8 AS duration_ms, left_out
FROM
  --@include jobs_by_id
--@include batch_lease_of_job
UNION ALL
SELECT id, state, attempts, worker_id, lease_epoch, started_at, updated_at, finished_at, duration_ms, left_out
FROM holdfast.archive
WHERE ns + 0 = :ns AND id = ANY (:id)
