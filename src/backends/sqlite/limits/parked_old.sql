-- Lists the jobs parked under the labels of a type that have been ready since `before` or earlier.
SELECT id, token
FROM holdfast_job INDEXED BY holdfast_job_parked
WHERE ns = :ns
  AND lane = :queue
  -- The range covers the type's own label, and its labels that also name a key (see `deferred-types.ts`).
  AND concurrency_key >= :key
  AND concurrency_key < :key || char(2)
  AND state = 'queued'
  AND parked = 1
  AND updated_at <= :before
LIMIT :limit
