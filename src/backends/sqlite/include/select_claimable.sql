-- Selects the columns of a job to claim. `row.ts` and `claim.ts` read them by position. A `concurrency_key` that sorts
-- below character 2 is an internal label, and the job's real key is then in `own_key`.
SELECT
  seq, id, type, lane, payload, attempts, max_attempts, max_attempts_fixed, crashes, max_crashes, retry, timeout_ms,
  deadline_at, metadata, trace_id, keep_result_ms, lease_epoch, token, run_at, recorded,
  CASE WHEN concurrency_key >= char(2) THEN concurrency_key ELSE own_key END AS key
