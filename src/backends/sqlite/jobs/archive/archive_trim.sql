-- Deletes the archived jobs that are over the retention count, up to sequence number `last`, with their attempts, logs,
-- checkpoints and signals. A checkpoint's key is the job's `seq << 14` plus the checkpoint number. Pinned parents are
-- not deleted. They are marked as expired and become due for a retention check (`look_at`).
UPDATE holdfast_parent
SET keep_until = :now, look_at = :now
WHERE ns = :ns
  AND id IN (
    SELECT id
    FROM holdfast_parent INDEXED BY holdfast_parent_record
    WHERE ns = :ns
      AND lane = :queue
      AND state = :state
      AND (keep_until IS NULL OR keep_until > :now)
      AND seq <= :last
    ORDER BY seq
    LIMIT :limit
  );

DELETE FROM holdfast_attempt
WHERE job_seq IN (
  --@include surplus_jobs
  ORDER BY seq
  LIMIT :limit
);

DELETE FROM holdfast_job_log
WHERE job_seq IN (
  --@include surplus_jobs
  ORDER BY seq
  LIMIT :limit
);

-- The limit is 0 if the table is empty, so a store without steps or signals skips these lookups.
DELETE FROM holdfast_job_step
WHERE seq IN (
  SELECT step.seq
  FROM (
    --@include surplus_jobs
    ORDER BY seq
    LIMIT iif((SELECT max(seq) FROM holdfast_job_step) IS NULL, 0, :limit)
  ) AS archived
  CROSS JOIN holdfast_job_step AS step ON step.seq > archived.seq << 14 AND step.seq < (archived.seq + 1) << 14
);

DELETE FROM holdfast_job_signal
WHERE job_seq IN (
  --@include surplus_jobs
  ORDER BY seq
  LIMIT iif((SELECT max(job_seq) FROM holdfast_job_signal) IS NULL, 0, :limit)
);

DELETE FROM holdfast_archive
WHERE seq IN (
  --@include surplus_jobs
  ORDER BY seq
  LIMIT :limit
)
RETURNING seq
