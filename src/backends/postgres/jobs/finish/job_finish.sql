-- Deletes jobs from the `job` table and archives them with their attempts, unless their retention is zero. `linked` = 1
-- means that the caller notifies the job's children, or those of the job it replays. A job is skipped unless it is in
-- the state `from` and has the given token. `JobFinish` in sql/jobs/finish.ts describes the other parameters.
--! rows: id text, from text, token text, to text, keep_ms bigint, outcome text, attempt_failure json, duration_ms float
--! rows: failure json, failure_if_none json, crashes integer, dlq_code text, output value, keep_output_ms bigint
--! rows: keeps_token integer, if_expired integer, linked integer
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
--@include fence,
--@include feed,
finished AS (
  DELETE FROM holdfast.job AS job
  USING clock, unnest(:rows) WITH ORDINALITY AS input (
    id, "from", token, "to", keep_ms, outcome, attempt_failure, duration_ms, failure, failure_if_none, crashes,
    dlq_code, output, keep_output_ms, keeps_token, if_expired, linked, i
  )
  WHERE job.state = input."from"
    -- @guard postgres-finish-checks-token
    AND job.token IS NOT DISTINCT FROM input.token
    AND (input.if_expired = 0 OR job.lease_expires_at <= clock.now)
    AND (input.linked = 1 OR job.linked IS NULL AND (job.replay_of IS NULL OR input."to" <> 'completed'))
    --@include by_id
  RETURNING
    job.*, clock.now, input.i, input."to", input.keep_ms, input.outcome, input.attempt_failure, input.duration_ms,
    input.failure, input.failure_if_none, input.crashes AS new_crashes, input.dlq_code, input.output,
    input.keep_output_ms, input.keeps_token,
    CASE
      WHEN job.recorded OR job.signals IS NOT NULL
        THEN holdfast.step_take(job.seq, job.signals IS NOT NULL, input.keep_ms IS NULL OR input.keep_ms > 0)
    END AS steps
),
deleted AS (
  SELECT seq
  FROM finished
  WHERE recorded AND keep_ms <= 0
),
--@include orphan_chunks,
--@include delete_chunks,
--@include delete_history,
--@include feed_events,
--@include archive_finished
SELECT i, now
FROM finished
