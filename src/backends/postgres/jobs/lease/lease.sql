-- The leases of running jobs. A worker renews a lease while the job runs, and the reaper recovers the job if the lease
-- expires. Each claim writes a new fencing `token`, which every later write of that worker must match.
--
-- `:input_rows` is the caller's batch as the table `input`: the columns of the `rows` header, and the row number `i`.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: lease_renew
-- Extends the leases whose tokens still match, and returns whether cancellation was requested.
--! rows: id text, token text, lease_ms bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
UPDATE holdfast.job AS job
SET lease_expires_at = clock.now + input.lease_ms
FROM clock, :input_rows
WHERE @unindexed(job.state) = 'running'
  -- @guard postgres-renew-checks-token
  AND job.token = input.token
  AND @job_by_id(input)
RETURNING job.id, job.token, job.cancel_requested::integer

-- name: lease_list_by_worker
-- Lists the jobs that are leased to a worker, so that a claim that is resent after a lost reply can return the same
-- jobs. The client computes a job's wait time as `now - run_at`, so `run_at` is shifted by the time since the claim.
--! arrays
--! args: worker_id text
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
SELECT @claim_columns(run_at + clock.now - started_at, clock.now)
FROM clock, holdfast.job
WHERE namespace_id = :ns AND state = 'running' AND worker_id = :worker_id

-- name: lease_expired
-- Lists the running jobs whose leases have expired, for the reaper.
--! args: limit bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
SELECT
  id, token, worker_id, attempts, max_attempts, crashes, max_crashes, cancel_requested::integer, started_at,
  lease_expires_at, clock.now
FROM clock, holdfast.job
WHERE namespace_id = :ns AND state = 'running' AND lease_expires_at <= clock.now
ORDER BY lease_expires_at
LIMIT :limit

-- name: lease_clear_token
-- Clears the token of a lease that the reaper ended. A job normally keeps its token after an attempt, so that a resent
-- ack is recognized as already applied. A late ack for an expired lease must not be mistaken for that.
--! rows: id text, token text
UPDATE holdfast.job AS job
SET token = NULL
FROM :input_rows
WHERE job.state <> 'running'
  -- @guard postgres-token-reset-checks-token
  AND job.token = input.token
  AND @job_by_id(input)
RETURNING input.i
