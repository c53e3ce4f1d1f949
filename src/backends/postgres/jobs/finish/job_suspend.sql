-- Suspends running jobs. A job is queued again at once if a signal arrived after it last checked, because nothing else
-- would wake it. The signal count is in the job's row, because a statement that waited for the row lock still sees
-- other tables as of its original snapshot. `seen` is the number of signals that the worker has read.
--! rows: id text, token text, delay_ms bigint, awaits text, is_awaiting integer, seen integer
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
UPDATE holdfast.job AS job
SET
  state = CASE WHEN input.is_awaiting = 1 AND coalesce(job.signals, 0) > input.seen THEN 'queued' ELSE 'scheduled' END,
  run_at = clock.now + CASE
    WHEN input.is_awaiting = 1 AND coalesce(job.signals, 0) > input.seen THEN 0
    ELSE input.delay_ms
  END,
  awaits = input.awaits,
  attempts = 0,
  crashes = 0,
  updated_at = clock.now,
  lease_expires_at = NULL,
  recorded = true
FROM clock, unnest(:rows) WITH ORDINALITY AS input (id, token, delay_ms, awaits, is_awaiting, seen, i)
WHERE job.state || '' = 'running'
  AND job.token = input.token
  AND NOT job.cancel_requested
  --@include by_id
RETURNING input.i, clock.now
