-- Reads one page of unfinished jobs, oldest first, with their ages.
-- NOT INDEXED makes SQLite scan by `seq` across all queues, so that the limit bounds the work of each call.
SELECT seq, id, lane, state, token, :now - created_at AS age_ms, :now - created_at AS enqueued_ms
FROM holdfast_job NOT INDEXED
WHERE seq > :after AND ns = :ns
ORDER BY seq
LIMIT :limit
