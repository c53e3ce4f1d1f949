-- Lists the queues that have hints, with one index lookup per queue. A hint is a row that tells claims that an enqueue
-- has parked jobs under a concurrency key.
WITH RECURSIVE queues AS (
  (
    SELECT lane
    FROM holdfast.key_hint
    WHERE ns = :ns
    ORDER BY lane
    LIMIT 1
  )
  UNION ALL
  SELECT (
    SELECT hint.lane
    FROM holdfast.key_hint AS hint
    WHERE hint.ns = :ns AND hint.lane > queues.lane
    ORDER BY hint.lane
    LIMIT 1
  )
  FROM queues
  WHERE queues.lane IS NOT NULL
)
SELECT lane
FROM queues
WHERE lane IS NOT NULL
