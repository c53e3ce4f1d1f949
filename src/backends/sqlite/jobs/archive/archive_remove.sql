-- Deletes an archived job with its attempts, logs, checkpoints and signals. Only jobs marked `recorded` have such rows.
-- A checkpoint's key is the job's `seq << 14` plus the checkpoint number.
DELETE FROM holdfast_attempt
WHERE job_seq = (
  SELECT seq
  FROM holdfast_archive
  WHERE ns = :ns AND id = :id AND recorded = 1
);

DELETE FROM holdfast_job_log
WHERE job_seq = (
  SELECT seq
  FROM holdfast_archive
  WHERE ns = :ns AND id = :id AND recorded = 1
);

DELETE FROM holdfast_job_step
WHERE seq IN (
  SELECT step.seq
  FROM holdfast_archive AS archived
  CROSS JOIN holdfast_job_step AS step ON step.seq > archived.seq << 14 AND step.seq < (archived.seq + 1) << 14
  WHERE archived.ns = :ns AND archived.id = :id AND archived.recorded = 1
);

DELETE FROM holdfast_job_signal
WHERE job_seq = (
  SELECT seq
  FROM holdfast_archive
  WHERE ns = :ns AND id = :id AND recorded = 1
);

DELETE FROM holdfast_archive
WHERE ns = :ns AND id = :id
