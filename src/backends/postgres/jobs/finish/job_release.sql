-- Returns running jobs to the queue without using an attempt. A job with a delay is scheduled instead, and stops
-- awaiting the signals of an earlier suspension.
-- `|| ''` forces a lookup by id. With an index on state, the planner could scan all jobs in that state for each row.
--! rows: id text, token text, started integer, duration_ms float, if_expired integer, delay_ms bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
released AS (
  UPDATE holdfast.job AS job
  SET
    state = CASE WHEN input.delay_ms IS NULL THEN 'queued' ELSE 'scheduled' END,
    run_at = coalesce(clock.now + input.delay_ms, job.run_at),
    crashes = CASE WHEN input.delay_ms IS NULL THEN job.crashes ELSE 0 END,
    awaits = CASE WHEN input.delay_ms IS NULL THEN job.awaits END,
    attempts = job.attempts - 1,
    updated_at = clock.now,
    lease_expires_at = NULL,
    recorded = job.recorded OR input.started <> 0
  FROM clock, unnest(:rows) WITH ORDINALITY AS input (id, token, started, duration_ms, if_expired, delay_ms, i)
  WHERE job.state || '' = 'running'
    -- @guard postgres-release-checks-token
    AND job.token = input.token
    AND NOT job.cancel_requested
    AND (input.if_expired = 0 OR job.lease_expires_at <= clock.now)
    --@include by_id
  RETURNING
    job.seq, job.lease_epoch, job.started_at, job.attempts, job.worker_id, clock.now, input.i, input.duration_ms,
    input.started
),
recorded_attempts AS (
  --@include insert_attempt
  SELECT seq, lease_epoch, started_at, now, duration_ms, attempts + 1, 'released', worker_id, NULL
  FROM released
  WHERE started <> 0
)
SELECT i, now
FROM released
