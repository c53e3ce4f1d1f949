-- Jobs whose run time or deadline has come, and job types that workers have deferred.

-- name: due_queues
-- Lists the queues that have delayed jobs, with one index lookup per queue.
WITH RECURSIVE queues (lane) AS (
  SELECT *
  FROM (
    SELECT lane
    FROM holdfast_job INDEXED BY holdfast_job_due
    WHERE ns = :ns AND state IN ('scheduled', 'retry_wait')
    ORDER BY lane
    LIMIT 1
  )
  UNION ALL
  SELECT (
    SELECT lane
    FROM holdfast_job INDEXED BY holdfast_job_due
    WHERE ns = :ns AND lane > queues.lane AND state IN ('scheduled', 'retry_wait')
    ORDER BY lane
    LIMIT 1
  )
  FROM queues
  WHERE queues.lane IS NOT NULL
)
SELECT lane
FROM queues
WHERE lane IS NOT NULL

-- name: due_promote
-- Promotes a queue's due jobs and retries to `queued`, earliest first.
UPDATE holdfast_job
SET state = 'queued', updated_at = :now
WHERE seq IN (
  SELECT seq
  FROM holdfast_job INDEXED BY holdfast_job_due
  WHERE ns = :ns
    AND lane = :queue
    AND state IN ('scheduled', 'retry_wait')
    AND run_at <= :now
  ORDER BY run_at
  LIMIT :limit
)

-- name: deadline_queues
-- Lists the queues that have waiting jobs with a deadline, with one index lookup per queue.
WITH RECURSIVE queues (lane) AS (
  SELECT *
  FROM (
    SELECT lane
    FROM holdfast_job INDEXED BY holdfast_job_deadline
    WHERE ns = :ns AND deadline_at IS NOT NULL AND state <> 'running'
    ORDER BY lane
    LIMIT 1
  )
  UNION ALL
  SELECT (
    SELECT lane
    FROM holdfast_job INDEXED BY holdfast_job_deadline
    WHERE ns = :ns
      AND lane > queues.lane
      AND deadline_at IS NOT NULL
      AND state <> 'running'
    ORDER BY lane
    LIMIT 1
  )
  FROM queues
  WHERE queues.lane IS NOT NULL
)
SELECT lane
FROM queues
WHERE lane IS NOT NULL

-- name: deadline_passed
-- Lists a queue's jobs that are past their deadline and not running, earliest deadline first.
SELECT id, state, token
FROM holdfast_job INDEXED BY holdfast_job_deadline
WHERE ns = :ns
  AND lane = :queue
  AND deadline_at <= :now
  AND state <> 'running'
ORDER BY deadline_at
LIMIT :limit

-- name: unknown_type_drop
-- Deletes the record that a queue has jobs of a type unknown to its workers.
DELETE FROM holdfast_unknown_type
WHERE ns = :ns AND lane = :queue AND type = :type

-- name: unknown_type_list
-- Lists the job types that workers have reported as unknown. `since` is the first report and `said_at` the latest.
SELECT lane, type, since, said_at
FROM holdfast_unknown_type
WHERE ns = :ns
ORDER BY lane, type

-- name: unknown_type_set
-- Records that a worker reported a job type as unknown. `since` is the first report and `said_at` the latest.
INSERT INTO holdfast_unknown_type (ns, lane, type, since, said_at)
VALUES (:ns, :queue, :type, :since, :said_at)
ON CONFLICT (ns, lane, type) DO UPDATE SET
  since = excluded.since,
  said_at = excluded.said_at
