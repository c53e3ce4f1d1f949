-- Lists the first jobs parked under a concurrency key or type label, in claim order. `parked_under` is that key or
-- label, and `key` is the job's real concurrency key.
-- A job that a worker skipped because of its type has a label in `concurrency_key`, and its real key in `own_key`.
-- A label starts with byte 0x01, so only labels sort below 0x02 (see `deferred-types.ts`).
--! args: queue text
--! rows: key text, limit bigint
SELECT first.*
FROM unnest(:rows) AS input (key, "limit")
CROSS JOIN LATERAL (
  SELECT
    job.seq, job.type,
    CASE WHEN job.concurrency_key < E'\x02' THEN job.own_key ELSE job.concurrency_key END AS key,
    job.concurrency_key AS parked_under, job.priority, job.run_at,
    coalesce(pg_column_size(job.payload), pg_column_size(job.payload_bytes)) AS bytes
  FROM holdfast.job AS job
  WHERE job.ns = :ns
    AND job.lane = :queue
    AND job.concurrency_key = input.key
    AND job.state = 'queued'
    AND job.parked
    --@include skip_replaced
  ORDER BY job.priority DESC, job.run_at, job.seq
  LIMIT input."limit"
) AS first
