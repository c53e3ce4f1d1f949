-- Lists one page of archived jobs from all queues, newest first, without payloads or outputs. Skips from queue to queue
-- in the index and merges the newest records of each, which avoids sorting the whole archive.
--! args: before bigint, type text, limit bigint, state text, floor bigint
WITH RECURSIVE queues AS (
  (SELECT lane FROM holdfast.archive WHERE ns = :ns ORDER BY lane LIMIT 1)
  UNION ALL
  SELECT (
    SELECT archive.lane FROM holdfast.archive AS archive WHERE archive.ns = :ns AND archive.lane > queues.lane
    ORDER BY archive.lane LIMIT 1
  )
  FROM queues WHERE queues.lane IS NOT NULL
)
SELECT page.* FROM queues CROSS JOIN LATERAL (
--@include select_archived,
  E'\\x' AS payload, NULL::text AS output
FROM holdfast.archive AS archive
WHERE archive.ns = :ns AND archive.lane = queues.lane AND archive.seq < :before AND archive.seq >= :floor
  AND (:type IS NULL OR archive.type = :type) AND (:state IS NULL OR archive.state = :state)
ORDER BY archive.seq DESC LIMIT :limit
) AS page
WHERE queues.lane IS NOT NULL
ORDER BY page.seq DESC LIMIT :limit
