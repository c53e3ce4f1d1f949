-- Selects the columns of a job to claim. `row.ts` and `claim.ts` read them by position.
-- A job that a worker skipped because of its type has a label in `concurrency_key`, and its real key in `own_key`.
-- A label starts with byte 0x01, so only labels sort below 0x02 (see `deferred-types.ts`).
SELECT
  seq, id, type, lane, payload, attempts, max_attempts, max_attempts_fixed, crashes, max_crashes, retry, timeout_ms,
  deadline_at, metadata, trace_id, keep_result_ms, lease_epoch, token, run_at, recorded,
  CASE WHEN concurrency_key >= char(2) THEN concurrency_key ELSE own_key END AS key
