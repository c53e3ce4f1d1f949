-- Reads a job that a claim has selected, by sequence number. Selects the same columns as `ready_list`. `row.ts` reads
-- them by position.
--! bind: seq
--! arrays
SELECT seq, id, type, lane, payload, attempts, max_attempts, max_attempts_fixed, crashes, max_crashes, retry, timeout_ms,
  deadline_at, metadata, trace_id, keep_result_ms, lease_epoch, token, run_at, recorded,
  CASE WHEN concurrency_key >= char(2) THEN concurrency_key ELSE own_key END AS key
FROM holdfast_job WHERE seq = ?
