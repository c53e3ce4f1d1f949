-- Selects the first rows of `holdfast_job_emitter` whose job has finished or was deleted.
SELECT emitter.job_seq, emitter.job_created_at
FROM holdfast_job_emitter AS emitter
WHERE emitter.ns = :ns
  AND NOT EXISTS (
    SELECT 1
    FROM holdfast_job AS job
    WHERE job.seq = emitter.job_seq AND job.created_at = emitter.job_created_at
  )
ORDER BY emitter.job_seq, emitter.job_created_at
LIMIT :limit
