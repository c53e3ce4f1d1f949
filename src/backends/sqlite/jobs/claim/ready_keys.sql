-- Lists a queue's ready jobs in claim order, with their concurrency keys and payload sizes.
-- A job that a worker skipped because of its type has a label in `concurrency_key`, and its real key in `own_key`.
-- A label starts with byte 0x01, so only labels sort below 0x02 (see `deferred-types.ts`).
SELECT
  seq, type,
  CASE WHEN concurrency_key < char(2) THEN own_key ELSE concurrency_key END AS key,
  priority, run_at, octet_length(payload) AS bytes
-- This partial index is already in claim order. Naming it rules out a plan that sorts the queue.
FROM holdfast_job INDEXED BY holdfast_job_ready
WHERE ns = :ns AND lane = :queue AND state = 'queued' AND parked = 0
ORDER BY priority DESC, run_at, seq
LIMIT :limit OFFSET :offset
