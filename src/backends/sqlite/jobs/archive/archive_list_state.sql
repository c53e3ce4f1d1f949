-- Lists one page of cancelled or dead-lettered jobs from all queues, newest first. The redundant test against
-- `completed` lets the planner use the partial index of unsuccessful jobs.
--! reversible
--@include select_archived,
  NULL AS lease_expires_at, finished_at, dlq_code, '' AS payload, NULL AS output
FROM holdfast_archive INDEXED BY holdfast_archive_unsuccessful
WHERE ns = :ns
  AND state = :state
  AND state <> 'completed'
  AND seq < :before
  AND seq >= :floor
  AND (:type IS NULL OR type = :type)
ORDER BY seq DESC
LIMIT :limit
