-- Appends log lines. It locks the job's row so that a concurrent finish cannot miss them. A line whose number is not
-- above the lease's last line is skipped, because it is already stored or was trimmed.
--! rows: id text, token text, number integer, line text
INSERT INTO holdfast.job_log (job_seq, lease_epoch, number, line)
SELECT job.seq, job.lease_epoch, input.number, input.line
FROM unnest(:rows) WITH ORDINALITY AS input (id, token, number, line, i)
JOIN holdfast.job AS job ON job.state || '' = 'running'
  AND job.token = input.token
  --@include by_id
WHERE NOT EXISTS (
  SELECT 1
  FROM holdfast.job_log AS log
  WHERE log.job_seq = ANY (ARRAY[job.seq])
    AND log.lease_epoch = job.lease_epoch
    AND log.number > input.number
)
FOR KEY SHARE OF job
ON CONFLICT DO NOTHING
