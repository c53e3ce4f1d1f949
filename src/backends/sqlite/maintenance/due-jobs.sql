-- Maintenance of jobs whose run time or deadline has come, and reports of job types that workers have no handler for.
-- The indexes on those times start with the queue, so maintenance first lists the queues and then visits each.
-- `--@include` inserts a fragment from fragments.sql (see sql/sql-texts.ts).

-- name: due_queues
-- Lists the queues that have delayed jobs, with one index lookup per queue.
--@include scan_queues(holdfast_job INDEXED BY holdfast_job_due, state IN ('scheduled', 'retry_wait'))

-- name: due_promote
-- Promotes a queue's due jobs and retries to `queued`, earliest first.
UPDATE holdfast_job
SET state = 'queued', updated_at = :now
WHERE seq IN (
  SELECT seq
  FROM holdfast_job INDEXED BY holdfast_job_due
  WHERE namespace_id = :ns
    AND queue = :queue
    AND state IN ('scheduled', 'retry_wait')
    AND run_at <= :now
  ORDER BY run_at
  LIMIT :limit
)

-- name: job_promote
-- Makes a delayed job or a pending retry ready to run now.
UPDATE holdfast_job
SET
  state = 'queued',
  run_at = :now,
  updated_at = :now
WHERE namespace_id = :ns AND id = :id AND state IN ('scheduled', 'retry_wait')

-- name: job_promote_released
-- Ends the delay with which the run `epoch` has released a job.
UPDATE holdfast_job
SET state = 'queued', run_at = :now, updated_at = :now
WHERE namespace_id = :ns AND id = :id
  AND +state = 'scheduled' AND lease_epoch = :epoch AND run_at > :now

-- name: deadline_queues
-- Lists the queues with jobs that have deadlines and are not running, with one index lookup per queue.
--@include scan_queues(holdfast_job INDEXED BY holdfast_job_deadline, deadline_at IS NOT NULL AND state <> 'running')

-- name: deadline_passed
-- Lists a queue's jobs that are past their deadline and not running, earliest deadline first.
SELECT id, state, token
FROM holdfast_job INDEXED BY holdfast_job_deadline
WHERE namespace_id = :ns
  AND queue = :queue
  AND deadline_at <= :now
  AND state <> 'running'
ORDER BY deadline_at
LIMIT :limit

-- name: unknown_type_drop
-- Deletes the record that a queue has jobs of a type unknown to its workers.
DELETE FROM holdfast_unknown_type
WHERE namespace_id = :ns AND queue = :queue AND type = :type

-- name: unknown_type_list
-- Lists the job types that workers have reported as unknown. `since` is the first report and `reported_at` the latest.
SELECT queue, type, since, reported_at
FROM holdfast_unknown_type
WHERE namespace_id = :ns
ORDER BY queue, type

-- name: unknown_type_set
-- Records that a worker reported a job type as unknown. `since` is the first report and `reported_at` the latest.
INSERT INTO holdfast_unknown_type (namespace_id, queue, type, since, reported_at)
VALUES (:ns, :queue, :type, :since, :reported_at)
ON CONFLICT (namespace_id, queue, type) DO UPDATE SET
  since = excluded.since,
  reported_at = excluded.reported_at
