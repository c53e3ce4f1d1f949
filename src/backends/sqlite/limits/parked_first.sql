-- Lists the first jobs parked under a concurrency key or type label, in claim order. `parked_under` is that key or
-- label, and `key` is the job's real concurrency key.
-- A job that a worker skipped because of its type has a label in `concurrency_key`, and its real key in `own_key`.
-- A label starts with byte 0x01, so only labels sort below 0x02 (see `deferred-types.ts`).
SELECT
  seq, type,
  CASE WHEN concurrency_key < char(2) THEN own_key ELSE concurrency_key END AS key,
  concurrency_key AS parked_under, priority, run_at, octet_length(payload) AS bytes
FROM holdfast_job INDEXED BY holdfast_job_parked
WHERE ns = :ns
  AND lane = :queue
  AND concurrency_key = :key
  AND state = 'queued'
  AND parked = 1
ORDER BY priority DESC, run_at, seq
LIMIT :limit
