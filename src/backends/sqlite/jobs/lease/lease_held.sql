-- Lists the jobs that are leased to a worker. Starts with the columns of `ready_list`, which `row.ts` reads by
-- position. `run_at` is shifted so that the job reports the same wait time as when it was first claimed.
-- A job that a worker skipped because of its type has a label in `concurrency_key`, and its real key in `own_key`.
-- A label starts with byte 0x01, so only labels sort below 0x02 (see `deferred-types.ts`).
--! arrays
SELECT
  seq, id, type, lane, payload, attempts, max_attempts, max_attempts_fixed, crashes, max_crashes, retry, timeout_ms,
  deadline_at, metadata, trace_id, keep_result_ms, lease_epoch, token, run_at + :now - started_at AS run_at, recorded,
  CASE WHEN concurrency_key >= char(2) THEN concurrency_key ELSE own_key END AS key,
  :now AS now
FROM holdfast_job INDEXED BY holdfast_job_lease
WHERE ns = :ns AND state = 'running' AND worker_id = :worker_id
