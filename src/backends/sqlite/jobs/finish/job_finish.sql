-- Finishes a job. A retained job (`kept`) moves to the archive. Any other job (`dropped`) is deleted with its attempts,
-- logs, live output, checkpoints and signals. Only jobs marked `recorded` have such rows, and a checkpoint's key is the
-- job's `seq << 14` plus the checkpoint number.
-- The `linked` parameter is 1 if the caller handles the job's children and the job that it replays. Otherwise jobs with
-- dependencies and completed replays are skipped.
-- A job that a worker skipped because of its type has a label in `concurrency_key`, and its real key in `own_key`.
-- A label starts with byte 0x01, so only labels sort below 0x02 (see `deferred-types.ts`).
--! when: outcome, kept
--@include insert_attempt
SELECT seq, lease_epoch, attempts, :outcome, worker_id, started_at, :now, :duration_ms, :attempt_failure
FROM holdfast_job
--@include where_job_may_finish
;

--! when: kept
INSERT INTO holdfast_archive (
  seq, ns, id, lane, state, type, priority, created_at, updated_at, run_at, deadline_at, timeout_ms, attempts,
  max_attempts, max_attempts_fixed, crashes, max_crashes, retry, idempotency_key, metadata, trace_id, replay_of,
  keep_result_ms, token, lease_epoch, worker_id, started_at, finished_at, duration_ms, cancel_requested, last_failure,
  dlq_code, recorded, keep_until, output_until, payload, progress, output, left_out, line, place, key_hash,
  deduplication, concurrency_key
)
SELECT
  seq, ns, id, lane, :to, type, priority, created_at, :now, run_at, deadline_at, timeout_ms, attempts, max_attempts,
  max_attempts_fixed, coalesce(:crashes, crashes), max_crashes, retry, idempotency_key, metadata, trace_id, replay_of,
  keep_result_ms,
  CASE WHEN :keeps_token THEN token END,
  lease_epoch, worker_id, started_at, :now,
  CASE WHEN :outcome IS NULL THEN :duration_ms END,
  cancel_requested,
  coalesce(:failure, last_failure, :failure_if_none),
  :dlq_code,
  CASE WHEN :outcome IS NULL THEN recorded ELSE 1 END,
  :now + :keep_ms,
  CASE WHEN :output IS NOT NULL THEN :now + :keep_output_ms END,
  payload, progress, :output, left_out, line, place, key_hash, deduplication,
  CASE WHEN concurrency_key >= char(2) THEN concurrency_key ELSE own_key END
FROM holdfast_job
WHERE ns = :ns
  AND id = :id
  AND state = :from
  -- @guard sqlite-finish-checks-token
  AND token IS :token
  AND (:if_expired = 0 OR lease_expires_at <= :now)
  AND (:linked = 1 OR (linked IS NULL AND (replay_of IS NULL OR :to <> 'completed')));

--! when: dropped
DELETE FROM holdfast_attempt
WHERE job_seq = (
  SELECT seq
  FROM holdfast_job
  --@include where_job_may_finish
    AND recorded = 1
);

--! when: dropped
DELETE FROM holdfast_job_log
WHERE job_seq = (
  SELECT seq
  FROM holdfast_job
  --@include where_job_may_finish
    AND recorded = 1
);

--! when: dropped
DELETE FROM holdfast_job_chunk
WHERE job_seq = (
  SELECT seq
  FROM holdfast_job
  --@include where_job_may_finish
    AND recorded = 1
);

--! when: dropped
DELETE FROM holdfast_job_step
WHERE seq IN (
  SELECT step.seq
  FROM holdfast_job AS job
  CROSS JOIN holdfast_job_step AS step ON step.seq > job.seq << 14 AND step.seq < (job.seq + 1) << 14
  --@include where_job_may_finish
    AND job.recorded = 1
);

--! when: dropped
DELETE FROM holdfast_job_signal
WHERE job_seq = (
  SELECT seq
  FROM holdfast_job
  --@include where_job_may_finish
    AND signals IS NOT NULL
);

DELETE FROM holdfast_job
--@include where_job_may_finish
