-- Lists one page of archived jobs from all queues, newest first, without payloads or outputs. Skips from queue to queue
-- in the index and merges the newest records of each, which avoids sorting the whole archive.
--! reversible
--! args: before bigint, type text, limit bigint, state text, floor bigint
--@include archived_queues
SELECT page.*
FROM queues
CROSS JOIN LATERAL (
  --@include select_archived,
    E'\\x' AS payload, NULL::text AS output
  FROM holdfast.archive AS archive
  WHERE archive.ns = :ns
    AND archive.lane = queues.lane
    AND archive.seq < :before
    AND archive.seq >= :floor
    AND (:type IS NULL OR archive.type = :type)
    AND (:state IS NULL OR archive.state = :state)
  ORDER BY archive.seq DESC
  LIMIT :limit
) AS page
WHERE queues.lane IS NOT NULL
ORDER BY page.seq DESC
LIMIT :limit
