-- Maintenance of jobs whose run time or deadline has come, and reports of job types that workers have no handler for.
-- The indexes on those times start with the queue, so maintenance first lists the queues and then visits each.
-- `:input_rows` is the caller's batch as the table `input`: the columns of the `rows` header, and the row number `i`.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: due_queues
-- Lists the queues that have delayed jobs, with one index lookup per queue.
--@include scan_queues(holdfast.job, state IN ('scheduled', 'retry_wait'))

-- name: due_promote
-- Promotes due jobs to `queued`, and returns the queue of each. `in_namespace` and `unindexed` hide their columns from
-- the planner, so that the update goes by primary key.
--! rows: queue text, limit bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
due AS MATERIALIZED (
  SELECT earliest.seq
  FROM clock, unnest(:rows) AS input (queue, "limit")
  CROSS JOIN LATERAL (
    SELECT job.seq
    FROM holdfast.job AS job
    WHERE job.namespace_id = :ns
      AND job.queue = input.queue
      AND job.state IN ('scheduled', 'retry_wait')
      AND job.run_at <= clock.now
    ORDER BY job.run_at
    LIMIT input."limit"
    FOR UPDATE SKIP LOCKED
  ) AS earliest
)
UPDATE holdfast.job AS job
SET state = 'queued', updated_at = clock.now
FROM clock
WHERE job.seq = ANY (ARRAY(SELECT seq FROM due))
  AND @in_namespace(job)
  AND @unindexed(job.state) IN ('scheduled', 'retry_wait')
RETURNING job.queue

-- name: job_promote
-- Makes delayed jobs and pending retries ready to run now.
--! rows: id text
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
UPDATE holdfast.job AS job
SET
  state = 'queued',
  run_at = clock.now,
  updated_at = clock.now
FROM clock, :input_rows
WHERE @unindexed(job.state) IN ('scheduled', 'retry_wait') AND @job_by_id(input)
RETURNING input.i, clock.now

-- name: job_promote_released
-- Ends the delay with which the run `epoch` has released a job. A locked job is left to the caller's next check.
--! rows: id text, epoch bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
released AS MATERIALIZED (
  SELECT input.i, input.id
  FROM clock, :input_rows
  JOIN holdfast.job AS job ON @job_by_id(input)
  WHERE @unindexed(job.state) = 'scheduled'
    AND job.lease_epoch = input.epoch
    AND job.run_at > clock.now
  FOR UPDATE OF job SKIP LOCKED
)
UPDATE holdfast.job AS job
SET state = 'queued', run_at = clock.now, updated_at = clock.now
FROM clock, released
WHERE @job_by_id(released)
RETURNING released.i, clock.now

-- name: deadline_queues
-- Lists the queues with jobs that have deadlines and are not running, with one index lookup per queue.
--@include scan_queues(holdfast.job, deadline_at IS NOT NULL AND state <> 'running')

-- name: deadline_passed
-- Locks a queue's jobs that are past their deadline and not running, earliest deadline first. Skips locked jobs.
--! rows: queue text, limit bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
SELECT overdue.*
FROM clock, unnest(:rows) AS input (queue, "limit")
CROSS JOIN LATERAL (
  SELECT job.id, job.state, job.token
  FROM holdfast.job AS job
  WHERE job.namespace_id = :ns
    AND job.queue = input.queue
    AND job.deadline_at IS NOT NULL
    AND job.state <> 'running'
    AND job.deadline_at <= clock.now
  ORDER BY job.deadline_at
  LIMIT input."limit"
  FOR UPDATE SKIP LOCKED
) AS overdue

-- name: unknown_type_drop
-- Deletes the record that a queue has jobs of a type unknown to its workers.
--! rows: queue text, type text
DELETE FROM holdfast.unknown_type AS report
USING unnest(:rows) AS input (queue, type)
WHERE report.namespace_id = :ns AND report.queue = input.queue AND report.type = input.type

-- name: unknown_type_list
-- Lists the job types that workers have reported as unknown. `since` is the first report and `reported_at` the latest.
SELECT queue, type, since, reported_at
FROM holdfast.unknown_type
WHERE namespace_id = :ns
ORDER BY queue, type

-- name: unknown_type_set
-- Records that a worker reported a job type as unknown. `since` is the first report and `reported_at` the latest.
--! rows: queue text, type text, since bigint, reported_at bigint
INSERT INTO holdfast.unknown_type (namespace_id, queue, type, since, reported_at)
SELECT :ns, queue, type, since, reported_at
FROM unnest(:rows) AS input (queue, type, since, reported_at)
-- A fixed order prevents deadlocks between concurrent calls.
ORDER BY queue, type
ON CONFLICT (namespace_id, queue, type) DO UPDATE SET
  since = excluded.since,
  reported_at = excluded.reported_at
