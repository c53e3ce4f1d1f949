-- Deletes the chunks of jobs that an earlier release deleted without archiving them. Archived jobs need no further
-- checks, because a trigger deletes their chunks.
DELETE FROM holdfast_job_chunk
WHERE (job_seq, job_created_at) IN (
  SELECT finished.job_seq, finished.job_created_at
  FROM (
    --@include finished_emitters
  ) AS finished
  WHERE NOT EXISTS (
    SELECT 1
    FROM holdfast_archive AS archived
    WHERE archived.seq = finished.job_seq AND archived.created_at = finished.job_created_at
  )
);

DELETE FROM holdfast_job_emitter
WHERE ns = :ns
  AND (job_seq, job_created_at) IN (
    --@include finished_emitters
  )
