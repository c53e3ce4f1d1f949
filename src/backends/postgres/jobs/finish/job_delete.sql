-- Finishes a job that is not retained by deleting its row. job_finish is needed instead if the job has stored attempts,
-- an idempotency key or dependencies, if it is a replay, or if the feed is enabled.
--! rows: id text, from text, token text
WITH
--@include fence,
--@include feed
DELETE FROM holdfast.job AS job
USING unnest(:rows) WITH ORDINALITY AS input (id, "from", token, i)
WHERE job.state = input."from"
  -- @guard postgres-delete-checks-token
  AND job.token IS NOT DISTINCT FROM input.token
  AND NOT job.recorded
  AND job.idempotency_key IS NULL
  AND job.linked IS NULL
  AND job.replay_of IS NULL
  AND NOT EXISTS (SELECT FROM feed)
  --@include by_id
RETURNING input.i, 0 AS now
