-- Extends the leases whose tokens still match, and returns whether cancellation was requested.
-- `|| ''` forces a lookup by id. With an index on state, the planner could scan all jobs in that state for each row.
--! rows: id text, token text, lease_ms bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
UPDATE holdfast.job AS job
SET lease_expires_at = clock.now + input.lease_ms
FROM clock, unnest(:rows) WITH ORDINALITY AS input (id, token, lease_ms, i)
WHERE job.state || '' = 'running'
  -- @guard postgres-renew-checks-token
  AND job.token = input.token
  --@include by_id
RETURNING job.id, job.token, job.cancel_requested::integer
