-- Copies a checkpoint to a new job, and marks the job as having rows in other tables (`recorded`). A checkpoint's key
-- is the job's `seq << 14` plus the checkpoint number.
UPDATE holdfast_job
SET recorded = 1
WHERE ns = :ns AND id = :id AND recorded = 0;

INSERT OR IGNORE INTO holdfast_job_step (seq, at, head, value)
SELECT seq << 14 | :number, :now, :head, :value
FROM holdfast_job
WHERE ns = :ns AND id = :id
