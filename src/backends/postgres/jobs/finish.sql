-- Finishing a job: its row leaves the table `job` and, if the job is retained, moves to `archive`. lease/lease.sql has
-- the statements that return a job to its queue instead.
--
-- `token` is the fencing token of the attempt's lease. A statement skips a job that has another token, so a worker that
-- lost its lease changes nothing. `has_history` marks a job that has rows in other tables, such as attempts or logs.
--
-- `:input_rows` is the caller's batch as the table `input`: the columns of the `rows` header, and the row number `i`.
-- `@each_option` repeats its argument for each column that stores a job option.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).
-- `@lookup(a, b)` means `a = b`, and `@unindexed(a)` means `a`. They only choose the index that the planner uses.

-- fragment: is_retained_for(keep_ms)
({keep_ms} IS NULL OR {keep_ms} > 0)

-- name: job_finish
-- Finishes jobs, which go from state `from` to state `to`.
-- - `keep_ms` is how long the job is retained in the archive. NULL means no expiry, and 0 means not at all.
-- - `outcome` and `attempt_failure` describe an unsuccessful last attempt, and are otherwise NULL.
-- - `caller_follows_up` is 1 if the caller does the follow-up work, such as notifying dependent jobs. If it is 0, a job
--   that needs such work is skipped.
-- - `failure` replaces the job's last failure, while `failure_if_none` applies only to a job that has none.
-- - `keeps_token` is 1 to archive the token, by which a resent ack is recognized.
-- - `if_expired` is 1 to skip the job unless its lease has expired (`passes_expiry_check`).
--! rows: id text, from text, token text, to text, keep_ms bigint, outcome text, attempt_failure json, duration_ms float
--! rows: failure json, failure_if_none json, crashes integer, dlq_code text, output value_json, output_bytes value_bytes
--! rows: keep_output_ms bigint, keeps_token integer, if_expired integer, caller_follows_up integer
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
-- `feed` has a row if job events are published. `fence` keeps that setting from changing during the statement.
--@include fence,
--@include feed,
-- Step 1: delete the jobs. `step_take` deletes their checkpoints and signals, and returns them for the archive.
finished AS (
  DELETE FROM holdfast.job AS job
  USING clock, :input_rows
  WHERE job.state = input."from"
    -- @guard postgres-finish-checks-token
    AND job.token IS NOT DISTINCT FROM input.token
    AND @passes_expiry_check(input, clock.now)
    AND (
      input.caller_follows_up = 1
      -- A job with dependencies must notify other jobs. A completed replay must resolve the failed job that it reran,
      -- and a completed job must report its unread signals.
      OR (
        job.has_dependencies IS NULL
        AND ((job.replay_of IS NULL AND job.signals IS NULL) OR input."to" <> 'completed')
      )
    )
    AND @job_by_id(input)
  -- Each row has the job's columns and its parameters, which is all that the later steps read.
  RETURNING
    job.*, clock.now, input.i, input."to", input.keep_ms, input.outcome, input.attempt_failure, input.duration_ms,
    input.failure, input.failure_if_none, input.crashes AS new_crashes, input.dlq_code, input.output,
    input.output_bytes, input.keep_output_ms, input.keeps_token,
    CASE
      WHEN job.has_history OR job.signals IS NOT NULL
        THEN holdfast.step_take(job.seq, job.signals IS NOT NULL, @is_retained_for(input.keep_ms))
    END AS steps
),
-- Step 2: delete their attempts, logs and live output. Step 3 still sees them, because all steps read one snapshot.
-- Only the jobs that are not retained (`deleted`) lose their live output (see live-output.sql).
deleted AS (
  SELECT seq
  FROM finished
  WHERE has_history AND keep_ms <= 0
),
--@include orphan_chunks,
--@include delete_chunks,
deleted_attempts AS (
  DELETE FROM holdfast.attempt AS attempt
  USING finished
  WHERE finished.has_history AND @lookup(attempt.job_seq, finished.seq)
),
deleted_logs AS (
  DELETE FROM holdfast.job_log AS log
  USING finished
  WHERE finished.has_history AND @lookup(log.job_seq, finished.seq)
),
-- Step 3: publish an event for each job in `finished`, and archive and count the retained jobs.
feed_events AS (
  INSERT INTO holdfast.event_waiting (at, partition_id, type, key, payload)
  SELECT
    finished.now AS at, stream_partition.partition_id, finished."to" AS type, finished.id AS key,
    json_strip_nulls(
      json_build_object(
        -- Stored feed events call the queue `lane`.
        'id', finished.id, 'lane', finished.queue, 'type', finished.type, 'state', finished."to",
        'attempt', finished.attempts, 'code', finished.dlq_code, 'at', finished.now
      )
    )::text AS payload
  FROM feed
  CROSS JOIN finished
  --@include join_partition(feed, finished.seq % feed.partitions)
),
archived AS (
  INSERT INTO holdfast.archive (
    @copied_columns,
    state, updated_at, finished_at, output, output_bytes, keep_until, output_until, expiry_day, concurrency_key,
    progress, progress_bytes, dlq_code, steps, duration_ms, crashes, token, last_failure, history, log
  )
  SELECT
    @copied_columns,
    "to" AS state, now AS updated_at, now AS finished_at,
    output::json, output_bytes,
    now + keep_ms AS keep_until,
    CASE WHEN output IS NOT NULL OR output_bytes IS NOT NULL THEN now + keep_output_ms END AS output_until,
    -- The partition key of a new record. Retention of two days or more is rounded to the day, so that whole partitions
    -- can be dropped. Shorter retention is exact to the millisecond. The subquery is evaluated once per statement.
    CASE WHEN keep_ms >= 2 * 86400000 THEN (now + keep_ms) / 86400000 ELSE (SELECT @no_expiry_day) END AS expiry_day,
    @real_concurrency_key AS concurrency_key,
    progress, progress_bytes, dlq_code, steps,
    -- An unsuccessful attempt has its duration in `history` instead.
    CASE WHEN outcome IS NULL THEN duration_ms END AS duration_ms,
    coalesce(new_crashes, crashes) AS crashes,
    CASE WHEN keeps_token <> 0 THEN token END AS token,
    coalesce(failure::json, last_failure, failure_if_none::json) AS last_failure,
    CASE WHEN has_history OR outcome IS NOT NULL THEN (
      -- The job's stored attempts, and the last attempt if that was unsuccessful.
      -- `outcome` is set only for such an attempt.
      SELECT json_agg(history_entry ORDER BY history_entry.lease_epoch)
      FROM (
        SELECT *
        FROM holdfast.attempt AS earlier
        WHERE earlier.job_seq = finished.seq
        UNION ALL
        -- The last attempt, in the column order of the table `attempt`.
        SELECT
          finished.seq, finished.lease_epoch, finished.started_at, finished.now AS finished_at, finished.duration_ms,
          finished.attempts, finished.outcome, finished.worker_id, finished.attempt_failure::json
        WHERE finished.outcome IS NOT NULL
      ) AS history_entry
    ) END AS history,
    CASE WHEN has_history THEN (
      SELECT coalesce(
        finished.short_log::json,
        json_agg(
          json_build_object('lease_epoch', log.lease_epoch, 'number', log.number, 'line', log.line)
          ORDER BY log.lease_epoch, log.number
        ),
        -- If the short log was moved while this statement waited for the row, its snapshot has the lines in their old
        -- place.
        (SELECT job.short_log::json FROM holdfast.job AS job WHERE @job_by_seq(finished))
      )
      FROM holdfast.job_log AS log
      WHERE log.job_seq = finished.seq
    ) ELSE short_log::json END AS log
  FROM finished
  WHERE @is_retained_for(keep_ms)
),
--@include count_archived,
--@include free_keys
SELECT i, now
FROM finished

-- fragment: copied_columns
-- The columns that go into the archive unchanged.
seq, namespace_id, id, queue, type, priority, created_at, run_at, @each_option({column}), attempts, idempotency_key,
replay_of, lease_epoch, worker_id, started_at, cancel_requested, payload, payload_bytes, trimmed_attempts,
partition_queue, position, key_hash, deduplication

-- fragment: archive_completed
-- Archives the completed plain jobs in `finished` that are retained. The retention columns must match `job_finish`.
archived AS (
  INSERT INTO holdfast.archive (
    @copied_columns,
    state, updated_at, finished_at, output, output_bytes, keep_until, output_until, expiry_day, concurrency_key,
    duration_ms, crashes, token, last_failure, log, progress, progress_bytes
  )
  SELECT
    @copied_columns,
    "to" AS state, now AS updated_at, now AS finished_at,
    output::json, output_bytes,
    now + keep_ms AS keep_until,
    CASE WHEN output IS NOT NULL OR output_bytes IS NOT NULL THEN now + keep_output_ms END AS output_until,
    CASE WHEN keep_ms >= 2 * 86400000 THEN (now + keep_ms) / 86400000 ELSE (SELECT @no_expiry_day) END AS expiry_day,
    @real_concurrency_key AS concurrency_key,
    duration_ms, crashes, token, last_failure, log::json,
    CASE WHEN last_progress IS NULL THEN progress ELSE @value_if_json(last_progress) END AS progress,
    CASE WHEN last_progress IS NULL THEN progress_bytes ELSE @value_if_bytes(last_progress) END AS progress_bytes
  FROM finished
  WHERE @is_retained_for(keep_ms)
)

-- fragment: count_archived
counter_changes AS (
  INSERT INTO holdfast.counter (namespace_id, queue, state, jobs)
  SELECT namespace_id, queue, "to", count(*)
  FROM finished
  WHERE @is_retained_for(keep_ms)
  GROUP BY namespace_id, queue, "to"
)

-- fragment: free_keys
-- Frees the idempotency keys of the jobs in `finished` that are not retained.
freed_keys AS (
  DELETE FROM holdfast.key AS key
  USING finished
  WHERE finished.idempotency_key IS NOT NULL
    AND finished.keep_ms <= 0
    AND @lookup(key.namespace_id, finished.namespace_id)
    AND key.queue = finished.queue
    AND key.key = finished.idempotency_key
    AND key.id = finished.id
)

-- fragment: is_plain_job
-- Whether the job has no rows in other tables and affects no other job. The fast paths finish only such jobs.
NOT job.has_history AND job.has_dependencies IS NULL AND job.replay_of IS NULL

-- name: job_delete
-- The fast path for finishing jobs that are not retained. It skips a job that needs the other steps of `job_finish`.
--! rows: id text, from text, token text
WITH
--@include fence,
--@include feed
DELETE FROM holdfast.job AS job
USING :input_rows
WHERE job.state = input."from"
  -- @guard postgres-delete-checks-token
  AND job.token IS NOT DISTINCT FROM input.token
  AND @is_plain_job
  AND job.idempotency_key IS NULL
  -- Only `job_finish` publishes job events.
  AND NOT EXISTS (SELECT FROM feed)
  AND @job_by_id(input)
RETURNING input.i

-- name: cancel_request
-- Requests the cancellation of running jobs. A worker sees the request when it next renews the lease.
--! rows: id text
UPDATE holdfast.job AS job
SET cancel_requested = true
FROM :input_rows
WHERE @unindexed(job.state) = 'running' AND @job_by_id(input)
RETURNING input.i
