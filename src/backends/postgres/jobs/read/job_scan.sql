-- Reads one page of unfinished jobs from all queues, oldest first, with their ages.
--! args: after bigint, limit bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
scanned AS (
  SELECT seq, id, lane, state, token, created_at
  FROM holdfast.job
  WHERE seq > :after AND ns = :ns
  ORDER BY seq
  LIMIT :limit
)
SELECT seq, id, lane, state, token, clock.now - created_at AS age_ms, clock.now - created_at AS enqueued_ms
FROM scanned, clock
ORDER BY seq
