-- Selects the columns of an archived job, without its payload and output.
SELECT
  seq, id, lane, state, type, priority, created_at, updated_at, run_at, deadline_at, timeout_ms, attempts, max_attempts,
  max_attempts_fixed::integer, crashes, max_crashes, retry::text, idempotency_key, concurrency_key, metadata::text,
  trace_id, replay_of, keep_result_ms, lease_epoch, worker_id, started_at, cancel_requested::integer,
  last_failure::text, line, place, key_hash, deduplication,
  CASE WHEN progress_bytes IS NULL THEN progress::text ELSE E'\\x' || encode(progress_bytes, 'hex') END AS progress,
  NULL::bigint AS lease_expires_at, finished_at, dlq_code
