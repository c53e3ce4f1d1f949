-- Returns crashed jobs to the queue and records the attempt. Skips a job if its token has changed or its cancellation
-- was requested. The reaper sets `if_expired`, so that a lease that was renewed in the meantime is left alone.
-- Returns the input position (`i`) of each requeued job. `recorded` marks a job that has rows in `attempt`.
-- `|| ''` forces a lookup by id. With an index on state, the planner could scan all jobs in that state for each row.
--! rows: id text, token text, failure json, crashes integer, if_expired integer
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
requeued AS (
  UPDATE holdfast.job AS job
  SET
    state = 'queued',
    updated_at = clock.now,
    last_failure = input.failure::json,
    crashes = input.crashes,
    lease_expires_at = NULL,
    recorded = true
  FROM clock, unnest(:rows) WITH ORDINALITY AS input (id, token, failure, crashes, if_expired, i)
  WHERE job.state || '' = 'running'
    -- @guard postgres-requeue-checks-token
    AND job.token = input.token
    AND NOT job.cancel_requested
    -- @guard postgres-reap-checks-expiry
    AND (input.if_expired = 0 OR job.lease_expires_at <= clock.now)
    --@include by_id
  RETURNING job.seq, job.lease_epoch, job.started_at, job.attempts, job.worker_id, clock.now, input.i, input.failure
),
recorded_attempts AS (
  --@include insert_attempt
  SELECT seq, lease_epoch, started_at, now, NULL AS duration_ms, attempts, 'crashed' AS outcome, worker_id, failure::json
  FROM requeued
)
SELECT i, now
FROM requeued
