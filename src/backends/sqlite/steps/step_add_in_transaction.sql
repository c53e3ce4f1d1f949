-- Writes a checkpoint at the end of the application's transaction, which holds the write lock from here on. A
-- checkpoint's key is the job's `seq << 14` plus the checkpoint number. `recorded` marks a job that has rows in other
-- tables.
UPDATE holdfast_job
SET recorded = 1
WHERE ns = (SELECT ns FROM holdfast_namespace WHERE name = :namespace)
  AND id = :id
  AND state = 'running'
  AND token = :token
RETURNING 1 AS written;

INSERT INTO holdfast_job_step (seq, at, head, value)
SELECT seq << 14 | :number, :now + :duration_ms, :head, :value
FROM holdfast_job
WHERE ns = (SELECT ns FROM holdfast_namespace WHERE name = :namespace)
  AND id = :id
  AND token = :token
RETURNING 1 AS written
