-- Selects the columns that an unfinished job shares with an archived job. A `concurrency_key` that sorts below
-- character 2 is an internal label, and the job's real key is then in `own_key`.
SELECT
  seq, id, lane, state, type, priority, created_at, updated_at, run_at, deadline_at, timeout_ms, attempts, max_attempts,
  max_attempts_fixed, crashes, max_crashes, retry, idempotency_key,
  CASE WHEN concurrency_key >= char(2) THEN concurrency_key ELSE own_key END AS concurrency_key,
  metadata, trace_id, replay_of, keep_result_ms, lease_epoch, worker_id, started_at, cancel_requested, last_failure,
  progress, line, key_hash, deduplication
