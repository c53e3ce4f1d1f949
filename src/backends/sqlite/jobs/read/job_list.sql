-- Lists one page of unfinished jobs, newest first, without payloads. The queue, type and state filters are optional.
-- NOT INDEXED makes SQLite scan by descending `seq` and stop at the limit, instead of sorting the whole namespace.
--! reversible
--@include select_unfinished,
  lease_expires_at, NULL AS finished_at, NULL AS dlq_code, '' AS payload, NULL AS output
FROM holdfast_job NOT INDEXED
WHERE seq < :before
  AND seq >= :floor
  AND ns = :ns
  AND (:queue IS NULL OR lane = :queue)
  AND (:type IS NULL OR type = :type)
  AND (:states IS NULL OR state IN (SELECT value FROM json_each(:states)))
ORDER BY seq DESC
LIMIT :limit
