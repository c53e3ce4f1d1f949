-- Lists a queue's ready jobs in claim order, with their concurrency keys and payload sizes. It leaves out parked jobs,
-- which wait for a limit, a handler or their topic partition.
-- A job that a worker skipped because of its type has a label in `concurrency_key`, and its real key in `own_key`.
-- A label starts with byte 0x01, so only labels sort below 0x02 (see `deferred-types.ts`).
--! args: queue text, limit bigint, offset bigint
SELECT
  seq, type,
  CASE WHEN concurrency_key < E'\x02' THEN own_key ELSE concurrency_key END AS key,
  priority, run_at,
  coalesce(pg_column_size(payload), pg_column_size(payload_bytes)) AS bytes
FROM holdfast.job AS job
WHERE ns = :ns
  AND lane = :queue
  AND state = 'queued'
  AND NOT parked
  --@include skip_replaced
ORDER BY priority DESC, run_at, seq
LIMIT :limit OFFSET :offset
