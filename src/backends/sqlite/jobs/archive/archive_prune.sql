-- Deletes the archived jobs whose retention has expired, with their attempts, logs, checkpoints and signals. Only jobs
-- marked `recorded` have such rows. A checkpoint's key is the job's `seq << 14` plus the checkpoint number.
DELETE FROM holdfast_attempt
WHERE job_seq IN (
  SELECT seq
  FROM (
    SELECT seq, recorded
    FROM holdfast_archive INDEXED BY holdfast_archive_keep
    WHERE ns = :ns AND keep_until <= :now
    ORDER BY keep_until
    LIMIT :limit
  )
  WHERE recorded = 1
);

DELETE FROM holdfast_job_log
WHERE job_seq IN (
  SELECT seq
  FROM (
    SELECT seq, recorded
    FROM holdfast_archive INDEXED BY holdfast_archive_keep
    WHERE ns = :ns AND keep_until <= :now
    ORDER BY keep_until
    LIMIT :limit
  )
  WHERE recorded = 1
);

-- The limit is 0 if the table is empty, so a store without steps or signals skips these lookups.
DELETE FROM holdfast_job_step
WHERE seq IN (
  SELECT step.seq
  FROM (
    SELECT seq, recorded
    FROM holdfast_archive INDEXED BY holdfast_archive_keep
    WHERE ns = :ns AND keep_until <= :now
    ORDER BY keep_until
    LIMIT iif((SELECT max(seq) FROM holdfast_job_step) IS NULL, 0, :limit)
  ) AS archived
  CROSS JOIN holdfast_job_step AS step ON step.seq > archived.seq << 14 AND step.seq < (archived.seq + 1) << 14
  WHERE archived.recorded = 1
);

DELETE FROM holdfast_job_signal
WHERE job_seq IN (
  SELECT seq
  FROM (
    SELECT seq, recorded
    FROM holdfast_archive INDEXED BY holdfast_archive_keep
    WHERE ns = :ns AND keep_until <= :now
    ORDER BY keep_until
    LIMIT iif((SELECT max(job_seq) FROM holdfast_job_signal) IS NULL, 0, :limit)
  )
  WHERE recorded = 1
);

DELETE FROM holdfast_archive
WHERE seq IN (
  SELECT seq
  FROM holdfast_archive INDEXED BY holdfast_archive_keep
  WHERE ns = :ns AND keep_until <= :now
  ORDER BY keep_until
  LIMIT :limit
)
