-- Lists one page of a queue's archived jobs in one state, newest first, without payloads or outputs.
--! reversible
--@include select_archived,
  NULL AS lease_expires_at, finished_at, dlq_code, '' AS payload, NULL AS output
FROM holdfast_archive INDEXED BY holdfast_archive_lane
WHERE ns = :ns
  AND lane = :queue
  AND state = :state
  AND seq < :before
  AND seq >= :floor
  AND (:type IS NULL OR type = :type)
ORDER BY seq DESC
LIMIT :limit
