-- Lists one page of a job's log lines, starting after the given lease epoch and line number.
--! args: id text, lease_epoch bigint, number integer, limit bigint
SELECT :id AS id, lease_epoch, number, line
FROM (
  SELECT log.lease_epoch, log.number, log.line
  FROM holdfast.job AS job
  JOIN holdfast.job_log AS log ON log.job_seq = ANY (ARRAY[job.seq])
  WHERE job.ns = :ns AND job.id = :id
  UNION ALL
  SELECT log.lease_epoch, log.number, log.line
  FROM holdfast.archive AS archive
  CROSS JOIN LATERAL json_to_recordset(archive.log) AS log (lease_epoch bigint, number integer, line text)
  WHERE archive.ns + 0 = :ns AND archive.id = :id AND archive.log IS NOT NULL
) AS log
WHERE (lease_epoch + 0, number) > (:lease_epoch, :number)
ORDER BY lease_epoch, number
LIMIT :limit
