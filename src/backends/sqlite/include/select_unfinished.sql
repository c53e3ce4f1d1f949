-- Selects the columns that an unfinished job shares with an archived job.
-- A job that a worker skipped because of its type has a label in `concurrency_key`, and its real key in `own_key`.
-- A label starts with byte 0x01, so only labels sort below 0x02 (see `deferred-types.ts`).
SELECT
  seq, id, lane, state, type, priority, created_at, updated_at, run_at, deadline_at, timeout_ms, attempts, max_attempts,
  max_attempts_fixed, crashes, max_crashes, retry, idempotency_key,
  CASE WHEN concurrency_key >= char(2) THEN concurrency_key ELSE own_key END AS concurrency_key,
  metadata, trace_id, replay_of, keep_result_ms, lease_epoch, worker_id, started_at, cancel_requested, last_failure,
  progress, line, place, key_hash, deduplication
