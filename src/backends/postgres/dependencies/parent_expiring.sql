-- Lists the pinned parents (finished jobs that are retained for their children) that are due for a retention check
-- (`look_at`). `looks` counts the checks so far.
--! args: limit bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
SELECT id, looks, (SELECT now FROM clock) - ended_at AS ended_ago_ms
FROM holdfast.parent
WHERE ns = :ns
  AND look_at <= (SELECT now FROM clock)
ORDER BY look_at
LIMIT :limit
FOR UPDATE SKIP LOCKED
