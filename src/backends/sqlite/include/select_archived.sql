-- Selects the columns that an archived job shares with an unfinished job.
SELECT
  seq, id, lane, state, type, priority, created_at, updated_at, run_at, deadline_at, timeout_ms, attempts, max_attempts,
  max_attempts_fixed, crashes, max_crashes, retry, idempotency_key, concurrency_key, metadata, trace_id, replay_of,
  keep_result_ms, lease_epoch, worker_id, started_at, cancel_requested, last_failure, progress, line, place,
  key_hash, deduplication
