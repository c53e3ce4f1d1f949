-- Reads one page in index order, which bounds the work even if few records match the caller's filter. For `completed`,
-- it reads all states of the queue, since most records are completed. For any other state, it reads all queues.
--! args: queue text, state text, after bigint, limit bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
scanned AS (
  (
    SELECT seq, id, lane, state, token, finished_at, created_at
    FROM holdfast.archive
    WHERE :state = 'completed' AND ns = :ns AND lane = :queue AND seq > :after
    ORDER BY seq
    LIMIT :limit
  )
  UNION ALL
  (
    SELECT seq, id, lane, state, token, finished_at, created_at
    FROM holdfast.archive
    WHERE :state <> 'completed'
      AND ns = :ns
      AND state = :state
      AND state <> 'completed'
      AND seq > :after
    ORDER BY seq
    LIMIT :limit
  )
)
SELECT seq, id, lane, state, token, clock.now - finished_at AS age_ms, clock.now - created_at AS enqueued_ms
FROM scanned, clock
ORDER BY seq
