-- Locks the jobs parked under the labels of a type that became ready at or before `before`. Skips locked jobs.
--! args: queue text, key text, before bigint, limit bigint
SELECT id, token FROM holdfast.job
WHERE ns = $1 AND lane = $2::text AND concurrency_key >= $3::text AND concurrency_key < $3::text || E'\x02'
  AND state = 'queued' AND parked AND updated_at <= $4::bigint
LIMIT $5::bigint FOR UPDATE SKIP LOCKED
