-- The progress, logs and attempts of jobs.
--
-- Each claim gives a job a higher `lease_epoch`, so the epoch identifies and orders its attempts. Log lines are
-- numbered within an attempt. A worker's write applies only while its lease `token` matches.
--
-- A statement with a `when` header runs only if the listed parameters are neither NULL nor 0.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: job_update
-- Stores a running job's progress, unless it is NULL. If `has_lines` is 1, it also makes room for the log lines that
-- `log_add` appends next, by deleting all but the newest `room` old lines. The new lines start at `first_number`. A
-- resent call may already have stored them, so they do not count as old lines.
--! when: has_lines
DELETE FROM holdfast_job_log
WHERE job_seq = (SELECT seq FROM holdfast_job WHERE @runs_under_token)
  AND (lease_epoch, number) <= (
    -- The newest old line that no longer fits.
    SELECT log.lease_epoch, log.number
    FROM holdfast_job AS job
    JOIN holdfast_job_log AS log ON log.job_seq = job.seq
    WHERE job.namespace_id = :ns
      AND job.id = :id
      AND NOT (log.lease_epoch = job.lease_epoch AND log.number >= :first_number)
    ORDER BY log.lease_epoch DESC, log.number DESC
    LIMIT 1 OFFSET :room
  );

UPDATE holdfast_job
SET
  progress = coalesce(:progress, progress),
  -- Marks a job that has rows in other tables. `max` is the OR of the two flags.
  has_history = max(has_history, :has_lines)
WHERE @runs_under_token

-- name: job_progress
-- Returns the progress of an unfinished or archived job, or no row if it has reported none.
SELECT id, progress
FROM holdfast_job
WHERE namespace_id = :ns AND id = :id AND progress IS NOT NULL
UNION ALL
SELECT id, progress
FROM holdfast_archive
WHERE namespace_id = :ns AND id = :id AND progress IS NOT NULL
LIMIT 1

-- name: log_add
-- Appends a log line to a running job. A line whose number is not above the lease's last line is skipped, because it is
-- already stored or was trimmed.
INSERT OR IGNORE INTO holdfast_job_log (job_seq, lease_epoch, number, line)
SELECT job.seq, job.lease_epoch, :number, :line
FROM holdfast_job AS job
WHERE @runs_under_token
  AND NOT EXISTS (
    SELECT 1
    FROM holdfast_job_log AS log
    WHERE log.job_seq = job.seq AND log.lease_epoch = job.lease_epoch AND log.number > :number
  )

-- name: log_list
-- Lists one page of a job's log lines, starting after the given lease epoch and line number.
SELECT :id AS id, lease_epoch, number, line
FROM holdfast_job_log
WHERE job_seq = coalesce(@seq_in(holdfast_job), @seq_in(holdfast_archive))
  AND (lease_epoch, number) > (:lease_epoch, :number)
ORDER BY lease_epoch, number
LIMIT :limit

-- name: attempt_list
-- Lists the stored attempts of an unfinished or archived job, oldest first.
SELECT :id AS id, attempt, outcome, worker_id, lease_epoch, started_at, finished_at, duration_ms, failure
FROM holdfast_attempt
WHERE job_seq = coalesce(@seq_in(holdfast_job), @seq_in(holdfast_archive))
ORDER BY lease_epoch

-- name: attempt_last
-- Reads the running attempt, or the attempt that completed the job. That attempt is stored in the job's own row.
-- `trimmed_attempts` counts the attempts that `attempt_trim` deleted.
SELECT
  id, state, attempts AS attempt, worker_id, lease_epoch, started_at, updated_at, NULL AS finished_at,
  NULL AS duration_ms, trimmed_attempts
FROM holdfast_job
WHERE namespace_id = :ns AND id = :id
UNION ALL
SELECT id, state, attempts, worker_id, lease_epoch, started_at, updated_at, finished_at, duration_ms, trimmed_attempts
FROM holdfast_archive
WHERE namespace_id = :ns AND id = :id
LIMIT 1

-- name: attempt_trim
-- Trims a job's attempt history to the `first` oldest and the `newest` latest attempts, and adds the number deleted to
-- `trimmed_attempts`.
DELETE FROM holdfast_attempt
WHERE job_seq = @seq_in(holdfast_job)
  AND lease_epoch > (@nth_epoch(:first, ASC))
  AND lease_epoch < (@nth_epoch(:newest, DESC));

-- `changes()` is the number of rows that the DELETE above has removed.
UPDATE holdfast_job
SET trimmed_attempts = coalesce(trimmed_attempts, 0) + changes()
WHERE namespace_id = :ns AND id = :id AND changes() > 0

-- fragment: nth_epoch(n, direction)
-- The epoch of the job's nth oldest (ASC) or nth newest (DESC) attempt.
SELECT lease_epoch
FROM holdfast_attempt
WHERE job_seq = @seq_in(holdfast_job)
ORDER BY lease_epoch {direction}
LIMIT 1 OFFSET {n} - 1

-- fragment: seq_in(table)
(SELECT seq FROM {table} WHERE namespace_id = :ns AND id = :id)

-- fragment: runs_under_token
namespace_id = :ns AND id = :id AND state = 'running' AND token = :token
