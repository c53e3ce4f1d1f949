-- Deletes the attempt and log rows of the finished jobs, by index (see by_seq).
past AS (
  DELETE FROM holdfast.attempt AS attempt USING ended WHERE ended.recorded AND attempt.job_seq = ANY (ARRAY[ended.seq])
),
deleted_logs AS (
  DELETE FROM holdfast.job_log AS log USING ended WHERE ended.recorded AND log.job_seq = ANY (ARRAY[ended.seq])
)
