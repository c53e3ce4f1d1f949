-- Like `job_list`, but restricted to the sequence numbers in the JSON array `seqs`.
SELECT seq, id, lane, state, type, priority, created_at, updated_at, run_at, deadline_at, timeout_ms, attempts, max_attempts,
  max_attempts_fixed, crashes, max_crashes, retry, idempotency_key, CASE WHEN concurrency_key >= char(2) THEN concurrency_key ELSE own_key END AS concurrency_key,
  metadata, trace_id, replay_of, keep_result_ms,
  lease_epoch, worker_id, started_at, cancel_requested, last_failure, progress, line, key_hash,
  lease_expires_at, NULL AS finished_at, NULL AS dlq_code, '' AS payload, NULL AS output
FROM holdfast_job NOT INDEXED
WHERE seq IN (SELECT value FROM json_each(:seqs)) AND ns = :ns AND (:queue IS NULL OR lane = :queue) AND (:type IS NULL OR type = :type)
  AND (:states IS NULL OR state IN (SELECT value FROM json_each(:states)))
ORDER BY seq DESC LIMIT :limit
