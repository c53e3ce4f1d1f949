-- Lists one page of a queue's archived jobs in one state, newest first, without payloads or outputs.
SELECT seq, id, lane, state, type, priority, created_at, updated_at, run_at, deadline_at, timeout_ms, attempts, max_attempts,
  max_attempts_fixed, crashes, max_crashes, retry, idempotency_key, concurrency_key, metadata, trace_id, replay_of, keep_result_ms,
  lease_epoch, worker_id, started_at, cancel_requested, last_failure, progress, line, key_hash,
  NULL AS lease_expires_at, finished_at, dlq_code, '' AS payload, NULL AS output
FROM holdfast_archive INDEXED BY holdfast_archive_lane
WHERE ns = :ns AND lane = :queue AND state = :state AND seq < :before AND seq >= :floor AND (:type IS NULL OR type = :type)
ORDER BY seq DESC LIMIT :limit
