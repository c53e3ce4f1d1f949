-- Ending an attempt: the job finishes, or returns to its queue.
--
-- `token` is the fencing token of the attempt's lease. A statement skips a job that has another token, so a worker that
-- lost its lease changes nothing. The reaper also sets `if_expired`, which skips a lease that was renewed in the
-- meantime. `has_history` marks a job that has rows in other tables, such as attempts or logs.
--
-- A replay is a new job that reruns a finished one. A statement with a `when` header runs only if the listed parameters
-- are neither NULL nor 0.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: job_finish
-- Finishes a job, which goes from state `from` to state `to`. A retained job moves to the archive. Any other job is
-- deleted with its attempts, logs, live output, checkpoints and signals. `JobFinish` in sql/jobs/finish.ts describes
-- the parameters.
--! when: outcome, is_retained
--@include insert_attempt
SELECT seq, lease_epoch, attempts, :outcome, worker_id, started_at, :now, :duration_ms, :attempt_failure
FROM holdfast_job
--@include where_job_may_finish;

--! when: is_retained
INSERT INTO holdfast_archive (
  seq, namespace_id, id, queue, state, type, priority, created_at, updated_at, run_at, @each_option({column}), attempts,
  crashes, idempotency_key, replay_of, token, lease_epoch, worker_id, started_at, finished_at, duration_ms,
  cancel_requested, last_failure, dlq_code, has_history, keep_until, output_until, payload, progress, output,
  trimmed_attempts, partition_queue, position, key_hash, deduplication, concurrency_key
)
SELECT
  seq, namespace_id, id, queue, :to, type, priority, created_at, :now, run_at, @each_option({column}), attempts,
  coalesce(:crashes, crashes), idempotency_key, replay_of,
  CASE WHEN :keeps_token THEN token END,
  lease_epoch, worker_id, started_at, :now,
  CASE WHEN :outcome IS NULL THEN :duration_ms END,
  cancel_requested,
  coalesce(:failure, last_failure, :failure_if_none),
  :dlq_code,
  CASE WHEN :outcome IS NULL THEN has_history ELSE 1 END,
  :now + :keep_ms,
  CASE WHEN :output IS NOT NULL THEN :now + :keep_output_ms END,
  payload, progress, :output, trimmed_attempts, partition_queue, position, key_hash, deduplication,
  @real_concurrency_key
FROM holdfast_job
WHERE namespace_id = :ns
  AND id = :id
  AND state = :from
  -- @guard sqlite-finish-checks-token
  AND token IS :token
  AND (:if_expired = 0 OR lease_expires_at <= :now)
  AND (
    :has_dependencies = 1
    OR (has_dependencies IS NULL AND (replay_of IS NULL AND signals IS NULL OR :to <> 'completed'))
  );

--! when: is_deleted
DELETE FROM holdfast_attempt
WHERE job_seq = (
  SELECT seq
  FROM holdfast_job
  --@include where_job_may_finish
    AND has_history = 1
);

--! when: is_deleted
DELETE FROM holdfast_job_log
WHERE job_seq = (
  SELECT seq
  FROM holdfast_job
  --@include where_job_may_finish
    AND has_history = 1
);

--! when: is_deleted
DELETE FROM holdfast_job_chunk
WHERE job_seq = (
  SELECT seq
  FROM holdfast_job
  --@include where_job_may_finish
    AND has_history = 1
);

--! when: is_deleted
DELETE FROM holdfast_job_step
WHERE seq IN (
  SELECT step.seq
  FROM holdfast_job AS job
  CROSS JOIN holdfast_job_step AS step ON @step_belongs_to(job)
  --@include where_job_may_finish
    AND job.has_history = 1
);

--! when: is_deleted
DELETE FROM holdfast_job_signal
WHERE job_seq = (
  SELECT seq
  FROM holdfast_job
  --@include where_job_may_finish
    AND signals IS NOT NULL
);

DELETE FROM holdfast_job
--@include where_job_may_finish

-- name: job_delete
-- The fast path for finishing a job that is not retained. It skips a job that has rows in other tables, has
-- dependencies or is a replay, which needs `job_finish`. RETURNING would double the cost.
--! positional
DELETE FROM holdfast_job
WHERE namespace_id = :ns
  AND id = :id
  AND state = :from
  AND token IS :token
  AND has_history = 0
  AND has_dependencies IS NULL
  AND replay_of IS NULL

-- name: job_retry
-- Schedules a retry and stores the failed attempt.
--@include insert_attempt
SELECT seq, lease_epoch, attempts, :outcome, worker_id, started_at, :now, :duration_ms, :failure
FROM holdfast_job
--@include where_lease_held;

UPDATE holdfast_job
SET
  state = 'retry_wait',
  run_at = :now + :delay_ms,
  updated_at = :now,
  last_failure = :failure,
  crashes = :crashes,
  retry = :retry,
  max_attempts = :max_attempts,
  lease_expires_at = NULL,
  has_history = 1
--@include where_lease_held

-- name: job_requeue
-- Returns a crashed job to the queue and records the attempt. Skips a job whose cancellation was requested.
--@include insert_attempt
SELECT seq, lease_epoch, attempts, 'crashed', worker_id, started_at, :now, NULL, :failure
FROM holdfast_job
--@include where_lease_held;

UPDATE holdfast_job
SET
  state = 'queued',
  updated_at = :now,
  last_failure = :failure,
  crashes = :crashes,
  lease_expires_at = NULL,
  has_history = 1
--@include where_lease_held

-- name: job_release
-- Returns a running job to the queue without using an attempt. If the handler had `started`, the release is added to
-- the attempt history. A job with a delay is scheduled instead, and stops awaiting the signals of an earlier
-- suspension.
--! when: started
--@include insert_attempt
SELECT seq, lease_epoch, attempts, 'released', worker_id, started_at, :now, :duration_ms, NULL
FROM holdfast_job
--@include where_lease_held;

UPDATE holdfast_job
SET
  state = iif(:delay_ms IS NULL, 'queued', 'scheduled'),
  run_at = coalesce(:now + :delay_ms, run_at),
  crashes = iif(:delay_ms IS NULL, crashes, 0),
  awaits = iif(:delay_ms IS NULL, awaits, NULL),
  attempts = attempts - 1,
  updated_at = :now,
  lease_expires_at = NULL,
  has_history = max(has_history, :started)
WHERE namespace_id = :ns
  AND id = :id
  AND state = 'running'
  -- @guard sqlite-release-checks-token
  AND token = :token
  AND cancel_requested = 0
  AND (:if_expired = 0 OR lease_expires_at <= :now)

-- name: job_suspend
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
  has_history = 1
WHERE namespace_id = :ns
  AND id = :id
  AND state = 'running'
  AND token = :token
  AND cancel_requested = 0

-- name: job_promote
-- Makes a delayed job or a pending retry ready to run now.
UPDATE holdfast_job
SET
  state = 'queued',
  run_at = :now,
  updated_at = :now
WHERE namespace_id = :ns AND id = :id AND state IN ('scheduled', 'retry_wait')

-- name: cancel_request
-- Requests the cancellation of a running job. Its worker sees the request when it next renews the lease.
UPDATE holdfast_job
SET cancel_requested = 1
WHERE namespace_id = :ns AND id = :id AND state = 'running'

-- fragment: where_job_may_finish
-- Matches the job if it still has the expected state and token. A job with dependencies, or a replay that completes,
-- affects other jobs. It matches only if the caller sets `has_dependencies` to say that it updates those jobs.
-- The same goes for a completing job with signals, which the caller reads first.
WHERE namespace_id = :ns
  AND id = :id
  AND state = :from
  AND token IS :token
  AND (:if_expired = 0 OR lease_expires_at <= :now)
  AND (
    :has_dependencies = 1
    OR (has_dependencies IS NULL AND (replay_of IS NULL AND signals IS NULL OR :to <> 'completed'))
  )

-- fragment: insert_attempt
-- Starts the statement that adds an attempt to the history. The query that supplies the values follows.
INSERT INTO holdfast_attempt (
  job_seq, lease_epoch, attempt, outcome, worker_id, started_at, finished_at, duration_ms, failure
)
