-- Stores progress, and deletes the oldest log lines to make room for new ones. Resent lines are not counted twice.
-- `room` is the number of old lines to keep, and `first_number` is the number of the first new line.
-- `|| ''` forces a lookup by id. With an index on state, the planner could scan all jobs in that state for each row.
--! rows: id text, token text, progress value, has_lines integer, first_number integer, room integer
WITH updated AS (
  UPDATE holdfast.job AS job
  SET
    progress = CASE
      WHEN input.progress IS NULL THEN job.progress
      WHEN left(input.progress, 2) <> E'\\x' THEN input.progress::json
    END,
    progress_bytes = CASE
      WHEN input.progress IS NULL THEN job.progress_bytes
      WHEN left(input.progress, 2) = E'\\x' THEN decode(substr(input.progress, 3), 'hex')
    END,
    recorded = job.recorded OR input.has_lines <> 0
  FROM unnest(:rows) WITH ORDINALITY AS input (id, token, progress, has_lines, first_number, room, i)
  WHERE job.state || '' = 'running'
    -- @guard postgres-job-update-checks-token
    AND job.token = input.token
    --@include by_id
  RETURNING job.seq, job.lease_epoch, input.has_lines, input.first_number, input.room, input.i
),
trimmed AS (
  DELETE FROM holdfast.job_log AS log
  USING updated
  CROSS JOIN LATERAL (
    SELECT stored.lease_epoch, stored.number
    FROM holdfast.job_log AS stored
    WHERE stored.job_seq = updated.seq
      AND NOT (stored.lease_epoch = updated.lease_epoch AND stored.number >= updated.first_number)
    ORDER BY stored.lease_epoch DESC, stored.number DESC
    LIMIT 1 OFFSET updated.room
  ) AS cutoff
  WHERE updated.has_lines <> 0
    AND log.job_seq = ANY (ARRAY[updated.seq])
    AND (log.lease_epoch, log.number) <= (cutoff.lease_epoch, cutoff.number)
)
SELECT i, 0 AS now
FROM updated
