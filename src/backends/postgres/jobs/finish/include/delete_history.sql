-- Deletes the attempt and log rows of the finished jobs, by index (see by_seq).
deleted_attempts AS (
  DELETE FROM holdfast.attempt AS attempt
  USING finished
  WHERE finished.recorded AND attempt.job_seq = ANY (ARRAY[finished.seq])
),
deleted_logs AS (
  DELETE FROM holdfast.job_log AS log
  USING finished
  WHERE finished.recorded AND log.job_seq = ANY (ARRAY[finished.seq])
)
