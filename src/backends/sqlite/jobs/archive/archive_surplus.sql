-- Returns the sequence number of the newest archived job that is over the retention count of its queue and state.
SELECT seq
FROM holdfast_archive INDEXED BY holdfast_archive_lane
WHERE ns = :ns AND lane = :queue AND state = :state
ORDER BY seq DESC
LIMIT 1 OFFSET :count
