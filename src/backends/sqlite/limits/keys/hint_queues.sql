-- Lists the queues that have hints, with one index lookup per queue. A hint is a row that tells claims that an enqueue
-- has parked jobs under a concurrency key.
WITH RECURSIVE queues (lane) AS (
  SELECT min(lane)
  FROM holdfast_key_hint
  WHERE ns = :ns
  UNION ALL
  SELECT (
    SELECT min(hint.lane)
    FROM holdfast_key_hint AS hint
    WHERE hint.ns = :ns AND hint.lane > queues.lane
  )
  FROM queues
  WHERE queues.lane IS NOT NULL
)
SELECT lane
FROM queues
WHERE lane IS NOT NULL
