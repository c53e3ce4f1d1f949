-- Suspends a job for `delay_ms`, or until a signal named in `awaits` arrives. If the job has received more signals than
-- the attempt has read (`seen`), nothing would wake it later, so it is queued immediately.
UPDATE holdfast_job
SET
  state = iif(:is_awaiting AND coalesce(signals, 0) > :seen, 'queued', 'scheduled'),
  run_at = :now + iif(:is_awaiting AND coalesce(signals, 0) > :seen, 0, :delay_ms),
  awaits = :awaits,
  attempts = 0,
  crashes = 0,
  updated_at = :now,
  lease_expires_at = NULL,
  recorded = 1
WHERE ns = :ns
  AND id = :id
  AND state = 'running'
  AND token = :token
  AND cancel_requested = 0
