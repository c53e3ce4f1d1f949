-- Ending an attempt: the job finishes, or returns to its queue.
--
-- `token` is the fencing token of the attempt's lease. A statement skips a job that has another token, so a worker that
-- lost its lease changes nothing. The reaper also sets `if_expired`, which skips a lease that was renewed in the
-- meantime. `has_history` marks a job that has rows in other tables, such as attempts or logs. A write returns `i`, the
-- 1-based position of each input row that it applied to.
--
-- `0 AS now` stands in for the store's time where the caller does not need it. The feed is the optional stream of job
-- events. A replay is a new job that reruns a finished one.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: job_finish
-- Deletes jobs from the `job` table and archives them with their attempts, unless their retention is zero.
-- `has_dependencies` = 1 means that the caller notifies the job's children, or those of the job it replays. A job is
-- skipped unless it is in the state `from` and has the given token. `JobFinish` in sql/jobs/finish.ts describes the
-- other parameters.
--! rows: id text, from text, token text, to text, keep_ms bigint, outcome text, attempt_failure json, duration_ms float
--! rows: failure json, failure_if_none json, crashes integer, dlq_code text, output value, keep_output_ms bigint
--! rows: keeps_token integer, if_expired integer, has_dependencies integer
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
--@include fence,
--@include feed,
finished AS (
  DELETE FROM holdfast.job AS job
  USING clock, unnest(:rows) WITH ORDINALITY AS input (
    id, "from", token, "to", keep_ms, outcome, attempt_failure, duration_ms, failure, failure_if_none, crashes,
    dlq_code, output, keep_output_ms, keeps_token, if_expired, has_dependencies, i
  )
  WHERE job.state = input."from"
    -- @guard postgres-finish-checks-token
    AND job.token IS NOT DISTINCT FROM input.token
    AND (input.if_expired = 0 OR job.lease_expires_at <= clock.now)
    AND (
      input.has_dependencies = 1
      OR job.has_dependencies IS NULL AND (job.replay_of IS NULL AND job.signals IS NULL OR input."to" <> 'completed')
    )
    AND @job_by_id
  RETURNING
    job.*, clock.now, input.i, input."to", input.keep_ms, input.outcome, input.attempt_failure, input.duration_ms,
    input.failure, input.failure_if_none, input.crashes AS new_crashes, input.dlq_code, input.output,
    input.keep_output_ms, input.keeps_token,
    CASE
      WHEN job.has_history OR job.signals IS NOT NULL
        THEN holdfast.step_take(job.seq, job.signals IS NOT NULL, input.keep_ms IS NULL OR input.keep_ms > 0)
    END AS steps
),
deleted AS (
  SELECT seq
  FROM finished
  WHERE has_history AND keep_ms <= 0
),
--@include orphan_chunks,
--@include delete_chunks,
--@include delete_history,
--@include feed_events,
--@include archive_finished
SELECT i, now
FROM finished

-- name: job_delete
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
  AND NOT job.has_history
  AND job.idempotency_key IS NULL
  AND job.has_dependencies IS NULL
  AND job.replay_of IS NULL
  AND NOT EXISTS (SELECT FROM feed)
  AND @job_by_id
RETURNING input.i, 0 AS now

-- name: job_retry
-- Schedules a retry and records the failed attempt.
--! rows: id text, token text, outcome text, delay_ms bigint, duration_ms float, failure json, crashes integer
--! rows: retry json, max_attempts integer, if_expired integer
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
retried AS (
  UPDATE holdfast.job AS job
  SET
    state = 'retry_wait',
    run_at = clock.now + input.delay_ms,
    updated_at = clock.now,
    last_failure = input.failure::json,
    crashes = input.crashes,
    retry = input.retry::json,
    max_attempts = input.max_attempts,
    lease_expires_at = NULL,
    has_history = true
  FROM clock, unnest(:rows) WITH ORDINALITY AS input (
    id, token, outcome, delay_ms, duration_ms, failure, crashes, retry, max_attempts, if_expired, i
  )
  WHERE @unindexed(job.state) = 'running'
    -- @guard postgres-retry-checks-token
    AND job.token = input.token
    AND NOT job.cancel_requested
    AND (input.if_expired = 0 OR job.lease_expires_at <= clock.now)
    AND @job_by_id
  RETURNING
    job.seq, job.lease_epoch, job.started_at, job.attempts, job.worker_id, clock.now, input.i, input.outcome,
    input.duration_ms, input.failure
),
recorded_attempts AS (
  --@include insert_attempt
  SELECT seq, lease_epoch, started_at, now, duration_ms, attempts, outcome, worker_id, failure::json
  FROM retried
)
SELECT i, now
FROM retried

-- name: job_requeue
-- Returns crashed jobs to the queue and records their attempts. Skips a job whose cancellation was requested.
--! rows: id text, token text, failure json, crashes integer, if_expired integer
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
requeued AS (
  UPDATE holdfast.job AS job
  SET
    state = 'queued',
    updated_at = clock.now,
    last_failure = input.failure::json,
    crashes = input.crashes,
    lease_expires_at = NULL,
    has_history = true
  FROM clock, unnest(:rows) WITH ORDINALITY AS input (id, token, failure, crashes, if_expired, i)
  WHERE @unindexed(job.state) = 'running'
    -- @guard postgres-requeue-checks-token
    AND job.token = input.token
    AND NOT job.cancel_requested
    -- @guard postgres-reap-checks-expiry
    AND (input.if_expired = 0 OR job.lease_expires_at <= clock.now)
    AND @job_by_id
  RETURNING job.seq, job.lease_epoch, job.started_at, job.attempts, job.worker_id, clock.now, input.i, input.failure
),
recorded_attempts AS (
  --@include insert_attempt
  SELECT
    seq, lease_epoch, started_at, now, NULL AS duration_ms, attempts, 'crashed' AS outcome, worker_id, failure::json
  FROM requeued
)
SELECT i, now
FROM requeued

-- name: job_release
-- Returns running jobs to the queue without using an attempt. A job with a delay is scheduled instead, and stops
-- awaiting the signals of an earlier suspension.
--! rows: id text, token text, started integer, duration_ms float, if_expired integer, delay_ms bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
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
    has_history = job.has_history OR input.started <> 0
  FROM clock, unnest(:rows) WITH ORDINALITY AS input (id, token, started, duration_ms, if_expired, delay_ms, i)
  WHERE @unindexed(job.state) = 'running'
    -- @guard postgres-release-checks-token
    AND job.token = input.token
    AND NOT job.cancel_requested
    AND (input.if_expired = 0 OR job.lease_expires_at <= clock.now)
    AND @job_by_id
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

-- name: job_suspend
-- Suspends running jobs. A job is queued again at once if a signal arrived after it last checked, because nothing else
-- would wake it. The signal count is in the job's row, because a statement that waited for the row lock still sees
-- other tables as of its original snapshot. `seen` is the number of signals that the worker has read.
--! rows: id text, token text, delay_ms bigint, awaits text, is_awaiting integer, seen integer
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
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
  has_history = true
FROM clock, unnest(:rows) WITH ORDINALITY AS input (id, token, delay_ms, awaits, is_awaiting, seen, i)
WHERE @unindexed(job.state) = 'running'
  AND job.token = input.token
  AND NOT job.cancel_requested
  AND @job_by_id
RETURNING input.i, clock.now

-- name: job_promote
-- Makes delayed jobs and pending retries ready to run now.
--! rows: id text
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
UPDATE holdfast.job AS job
SET
  state = 'queued',
  run_at = clock.now,
  updated_at = clock.now
FROM clock, unnest(:id) WITH ORDINALITY AS input (id, i)
WHERE @unindexed(job.state) IN ('scheduled', 'retry_wait') AND @job_by_id
RETURNING input.i, clock.now

-- name: cancel_request
-- Requests the cancellation of running jobs. A worker sees the request when it next renews the lease.
-- A job under a batch lease is running although its row says `queued`. The update fires the trigger
-- `batch_lease_guard`, which copies that lease into the row.
--! rows: id text
UPDATE holdfast.job AS job
SET cancel_requested = true
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
WHERE (
    @unindexed(job.state) = 'running'
    OR EXISTS (
      SELECT FROM holdfast.batch_leases(:ns) AS lease
      WHERE lease.epoch > job.lease_epoch AND job.seq = ANY (lease.seqs)
    )
  )
  AND @job_by_id
RETURNING input.i, 0 AS now

-- fragment: archive_finished
-- Archives the jobs in `finished` (the deleted job rows with their outcomes), updates the counters and frees unretained
-- keys. It copies the attempts and logs of `has_history` jobs by index. `delete_history` deletes those rows in the
-- same statement, but they are still visible here.
archived AS (
  INSERT INTO holdfast.archive (
    seq, created_at, updated_at, run_at, lease_epoch, finished_at, @each_option({column}), started_at, keep_until,
    output_until, duration_ms, expiry_day, namespace_id, priority, attempts, crashes, cancel_requested, id, queue,
    state, type, token, worker_id, idempotency_key, replay_of, dlq_code, last_failure, history, log, payload,
    payload_bytes, progress, progress_bytes, output, output_bytes, trimmed_attempts, partition_queue, position,
    key_hash, concurrency_key, steps, deduplication
  )
  SELECT
    seq, created_at, now, run_at, lease_epoch, now, @each_option({column}), started_at, now + keep_ms,
    CASE WHEN output IS NOT NULL THEN now + keep_output_ms END,
    CASE WHEN outcome IS NULL THEN duration_ms END,
    -- Retention under two days is exact to the millisecond. Longer retention is rounded to the day, which selects
    -- the daily partition. Other records go to `archive_undated` (-1) once the table owner has created it.
    CASE
      WHEN keep_ms >= 172800000 THEN (now + keep_ms) / 86400000
      ELSE (SELECT CASE WHEN to_regclass('holdfast.archive_undated') IS NULL THEN 0 ELSE -1 END)
    END,
    namespace_id, priority, attempts, coalesce(new_crashes, crashes), cancel_requested, id, queue, "to", type,
    CASE WHEN keeps_token <> 0 THEN token END,
    worker_id, idempotency_key, replay_of, dlq_code, coalesce(failure::json, last_failure, failure_if_none::json),
    CASE
      WHEN has_history OR outcome IS NOT NULL THEN (
        SELECT json_agg(history_entry ORDER BY history_entry.lease_epoch)
        FROM (
          SELECT *
          FROM holdfast.attempt AS earlier
          WHERE earlier.job_seq = finished.seq
          UNION ALL
          SELECT seq, lease_epoch, started_at, now, duration_ms, attempts, outcome, worker_id, attempt_failure::json
          WHERE outcome IS NOT NULL
        ) AS history_entry
      )
    END,
    CASE
      WHEN has_history THEN (
        SELECT json_agg(
          json_build_object(
            'lease_epoch', log.lease_epoch, 'number', log.number, 'line', log.line
          ) ORDER BY log.lease_epoch,
          log.number
        )
        FROM holdfast.job_log AS log
        WHERE log.job_seq = finished.seq
      )
    END,
    payload, payload_bytes, progress, progress_bytes,
    @value_if_json(output), @value_if_bytes(output),
    trimmed_attempts, partition_queue, position, key_hash,
    @real_concurrency_key,
    steps, deduplication
  FROM finished
  WHERE keep_ms IS NULL OR keep_ms > 0
),
counter_changes AS (
  INSERT INTO holdfast.counter (namespace_id, queue, state, jobs)
  SELECT namespace_id, queue, "to", count(*)
  FROM finished
  WHERE keep_ms IS NULL OR keep_ms > 0
  GROUP BY 1, 2, 3
),
--@include free_keys

-- fragment: delete_history
-- Deletes the attempt and log rows of the finished jobs, by index (see job_by_seq).
deleted_attempts AS (
  DELETE FROM holdfast.attempt AS attempt
  USING finished
  WHERE finished.has_history AND attempt.job_seq = ANY (ARRAY[finished.seq])
),
deleted_logs AS (
  DELETE FROM holdfast.job_log AS log
  USING finished
  WHERE finished.has_history AND log.job_seq = ANY (ARRAY[finished.seq])
)

-- fragment: free_keys
-- Frees the idempotency keys of the jobs in `finished` that are not retained.
freed_keys AS (
  DELETE FROM holdfast.key AS key
  USING finished
  WHERE finished.idempotency_key IS NOT NULL
    AND finished.keep_ms <= 0
    AND key.namespace_id = ANY (ARRAY[finished.namespace_id])
    AND key.queue = finished.queue
    AND key.key = finished.idempotency_key
    AND key.id = finished.id
)

-- fragment: insert_attempt
-- Starts the statement that adds an attempt to the history. The query that supplies the values follows.
INSERT INTO holdfast.attempt (
  job_seq, lease_epoch, started_at, finished_at, duration_ms, attempt, outcome, worker_id, failure
)
