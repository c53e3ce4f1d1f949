-- Reads one page of a queue's archived jobs in one state, oldest first, with the time since each job finished and since
-- it was enqueued.
SELECT seq, id, lane, state, token, :now - finished_at AS age_ms, :now - created_at AS enqueued_ms
FROM holdfast_archive INDEXED BY holdfast_archive_lane
WHERE ns = :ns AND lane = :queue AND state = :state AND seq > :after
ORDER BY seq
LIMIT :limit
