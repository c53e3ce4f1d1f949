-- Stores a step checkpoint, and consumes the signal numbered `takes` if there is one. A checkpoint's key is the job's
-- `seq << 14` plus the checkpoint number. `job_update` has already verified the lease in the same transaction.
--! when: takes
UPDATE holdfast_job_signal
SET name = NULL, value = NULL
WHERE job_seq = (
  SELECT seq
  FROM holdfast_job
  WHERE ns = :ns AND id = :id AND state = 'running' AND token = :token
)
  AND number = :takes;

INSERT OR IGNORE INTO holdfast_job_step (seq, at, head, value)
SELECT seq << 14 | :number, :now, :head, :value
FROM holdfast_job
WHERE ns = :ns AND id = :id AND state = 'running' AND token = :token
