-- Finds the live or archived job that owns an idempotency key, and reports whether its queue is a topic.
SELECT lane, idempotency_key AS key, id, state, is_topic
FROM (
  SELECT lane, idempotency_key, id, state
  FROM holdfast_job
  WHERE ns = :ns AND lane = :queue AND idempotency_key = :key
  UNION ALL
  SELECT lane, idempotency_key, id, state
  FROM holdfast_archive
  WHERE ns = :ns AND lane = :queue AND idempotency_key = :key
  LIMIT 1
), (
  SELECT EXISTS (
    SELECT 1
    FROM holdfast_gate
    WHERE ns = :ns AND lane = :queue AND topic = 1
  ) AS is_topic
)
