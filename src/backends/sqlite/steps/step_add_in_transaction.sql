-- These are the last statements of a caller's transaction, which holds the write lock from here on.
UPDATE holdfast_job SET recorded = 1
WHERE ns = (SELECT ns FROM holdfast_namespace WHERE name = :namespace) AND id = :id AND state = 'running' AND token = :token
RETURNING 1 AS written;

INSERT INTO holdfast_job_step (seq, at, head, value)
SELECT seq << 14 | :number, :now + :duration_ms, :head, :value FROM holdfast_job
WHERE ns = (SELECT ns FROM holdfast_namespace WHERE name = :namespace) AND id = :id AND token = :token
RETURNING 1 AS written
