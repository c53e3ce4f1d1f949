-- Lists one page of archived jobs from all queues, newest first, without payloads or outputs.
-- NOT INDEXED makes SQLite scan by descending `seq` and stop at the limit, instead of sorting the whole namespace.
--! reversible
--@include select_archived,
  NULL AS lease_expires_at, finished_at, dlq_code, '' AS payload, NULL AS output
FROM holdfast_archive NOT INDEXED
WHERE seq < :before
  AND seq >= :floor
  AND ns = :ns
  AND (:type IS NULL OR type = :type)
  AND (:state IS NULL OR state = :state)
ORDER BY seq DESC
LIMIT :limit
