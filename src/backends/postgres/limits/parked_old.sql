-- Locks the jobs parked under the labels of a type that became ready at or before `before`. Skips locked jobs.
--! args: queue text, key text, before bigint, limit bigint
SELECT id, token
FROM holdfast.job
WHERE ns = :ns
  AND lane = :queue
  -- The range covers the type's own label, and its labels that also name a key (see `deferred-types.ts`).
  AND concurrency_key >= :key
  AND concurrency_key < :key || E'\x02'
  AND state = 'queued'
  AND parked
  AND updated_at <= :before
LIMIT :limit
FOR UPDATE SKIP LOCKED
