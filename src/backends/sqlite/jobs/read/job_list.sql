-- Lists one page of unfinished jobs, newest first, without payloads. The queue, type and state filters are optional.
-- NOT INDEXED makes SQLite scan by descending `seq` and stop at the limit, instead of sorting the whole namespace.
SELECT seq, id, lane, state, type, priority, created_at, updated_at, run_at, deadline_at, timeout_ms, attempts, max_attempts,
  max_attempts_fixed, crashes, max_crashes, retry, idempotency_key, CASE WHEN concurrency_key >= char(2) THEN concurrency_key ELSE own_key END AS concurrency_key,
  metadata, trace_id, replay_of, keep_result_ms,
  lease_epoch, worker_id, started_at, cancel_requested, last_failure, progress, line, key_hash,
  lease_expires_at, NULL AS finished_at, NULL AS dlq_code, '' AS payload, NULL AS output
FROM holdfast_job NOT INDEXED
WHERE seq < :before AND seq >= :floor AND ns = :ns AND (:queue IS NULL OR lane = :queue) AND (:type IS NULL OR type = :type)
  AND (:states IS NULL OR state IN (SELECT value FROM json_each(:states)))
ORDER BY seq DESC LIMIT :limit
