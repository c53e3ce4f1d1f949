-- Clears the token of a reaped lease, so that a late ack is not mistaken for one that was already applied.
--! rows: id text, token text
UPDATE holdfast.job AS job
SET token = NULL
FROM unnest(:rows) WITH ORDINALITY AS input (id, token, i)
WHERE job.state <> 'running'
  -- @guard postgres-token-reset-checks-token
  AND job.token = input.token
  --@include by_id
RETURNING input.i, 0 AS now
