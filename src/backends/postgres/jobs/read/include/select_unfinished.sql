-- Selects the columns of an unfinished job, without its payload. The statement must include batch_lease_of_job.
-- A job that a worker skipped because of its type has a label in `concurrency_key`, and its real key in `own_key`.
-- A label starts with byte 0x01, so only labels sort below 0x02 (see `deferred-types.ts`).
SELECT
  seq, id, lane, coalesce(batch_state, state) AS state, type, priority, created_at,
  coalesce(batch_started_at, updated_at) AS updated_at, run_at, deadline_at, timeout_ms,
  coalesce(batch_attempts, attempts) AS attempts, max_attempts, max_attempts_fixed::integer, crashes, max_crashes,
  retry::text, idempotency_key,
  CASE WHEN concurrency_key >= E'\x02' THEN concurrency_key ELSE own_key END AS concurrency_key,
  metadata::text, trace_id, replay_of, keep_result_ms, coalesce(batch_epoch, lease_epoch) AS lease_epoch,
  coalesce(batch_worker_id, worker_id) AS worker_id, coalesce(batch_started_at, started_at) AS started_at,
  cancel_requested::integer, last_failure::text, line, place, key_hash, deduplication,
  CASE WHEN progress_bytes IS NULL THEN progress::text ELSE E'\\x' || encode(progress_bytes, 'hex') END AS progress,
  coalesce(batch_expires_at, lease_expires_at) AS lease_expires_at, NULL::bigint AS finished_at, NULL::text AS dlq_code
