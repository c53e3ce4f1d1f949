-- Lists a queue's ready jobs in claim order, with their concurrency keys and payload sizes. A `concurrency_key` that
-- sorts below character 2 is a type label, and the job's real key is then in `own_key`.
SELECT
  seq, type,
  CASE WHEN concurrency_key < char(2) THEN own_key ELSE concurrency_key END AS key,
  priority, run_at, octet_length(payload) AS bytes
FROM holdfast_job INDEXED BY holdfast_job_ready
WHERE ns = :ns AND lane = :queue AND state = 'queued' AND parked = 0
ORDER BY priority DESC, run_at, seq
LIMIT :limit OFFSET :offset
