-- Like `job_list`, but restricted to the sequence numbers in the JSON array `seqs`.
--! reversible
--@include select_unfinished,
  lease_expires_at, NULL AS finished_at, NULL AS dlq_code, '' AS payload, NULL AS output
FROM holdfast_job NOT INDEXED
WHERE seq IN (SELECT value FROM json_each(:seqs))
  AND ns = :ns
  AND (:queue IS NULL OR lane = :queue)
  AND (:type IS NULL OR type = :type)
  AND (:states IS NULL OR state IN (SELECT value FROM json_each(:states)))
ORDER BY seq DESC
LIMIT :limit
