-- The leases of running jobs. A worker renews a lease while the job runs, and the reaper recovers the job if the lease
-- expires. Each claim writes a new fencing `token`, which every later write of that worker must match.
--
-- For speed, the header `positional` binds parameters by position, and `arrays` returns rows as arrays.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: lease_add (SQLite only)
-- Leases a queued job to a worker.
--! positional
UPDATE holdfast_job
SET
  state = 'running',
  attempts = :attempts,
  lease_epoch = :lease_epoch,
  token = :token,
  worker_id = :worker_id,
  started_at = :now,
  updated_at = :now,
  lease_expires_at = :now + :lease_ms
WHERE seq = :seq AND state = 'queued'

-- name: lease_renew
-- Extends a job's lease if the token still matches, and returns whether cancellation was requested.
UPDATE holdfast_job
SET lease_expires_at = :now + :lease_ms
WHERE namespace_id = :ns
  AND id = :id
  AND state = 'running'
  -- @guard sqlite-renew-checks-token
  AND token = :token
RETURNING id, token, cancel_requested

-- name: lease_list_by_worker
-- Lists the jobs that are leased to a worker, so that a resent claim can return the same jobs. `run_at` is shifted so
-- that a job reports the same wait time as when it was claimed.
--! arrays
SELECT @claim_columns(run_at + :now - started_at), :now AS now
FROM holdfast_job INDEXED BY holdfast_job_lease
WHERE namespace_id = :ns AND state = 'running' AND worker_id = :worker_id

-- name: lease_expired
-- Lists the running jobs whose leases have expired, for the reaper.
SELECT
  id, token, worker_id, attempts, max_attempts, crashes, max_crashes, cancel_requested, started_at, lease_expires_at,
  :now AS now
FROM holdfast_job INDEXED BY holdfast_job_lease
WHERE namespace_id = :ns AND state = 'running' AND lease_expires_at <= :now
ORDER BY lease_expires_at
LIMIT :limit

-- name: lease_clear_token
-- Clears the token of an expired lease on a recovered job. A late ack from its worker is then rejected, and is not
-- mistaken for the resend of an ack that succeeded.
UPDATE holdfast_job
SET token = NULL
WHERE namespace_id = :ns AND id = :id AND token = :token AND state <> 'running'
