-- Counting jobs by queue and state, at a cost that is bounded however long the queues are.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: stats_count
-- Counts the jobs of the queues in the array `queues_json`, or of all queues if that is NULL. A count may stop at
-- `limit`. Each branch of the final UNION reads one index, and the caller combines the rows of each queue and state.
-- - `oldest_ms` is how long the oldest ready job has waited. Topic jobs have no age here, because only the head of a
--   partition can start.
-- - `due` counts the delayed jobs whose time has come.
WITH RECURSIVE ready_queue AS MATERIALIZED (
  --@include queues_to_count(holdfast_job INDEXED BY holdfast_job_ready, state = 'queued' AND parked = 0)
),
parked_queue AS MATERIALIZED (
  --@include queues_to_count(holdfast_job INDEXED BY holdfast_job_parked, state = 'queued' AND parked = 1)
),
-- The highest priorities among each queue's ready jobs, with one index lookup each.
priority_level (queue, priority, level_number) AS (
  SELECT
    queue,
    (SELECT max(priority) FROM holdfast_job INDEXED BY holdfast_job_ready WHERE @is_ready_in(ready_queue.queue)),
    1
  FROM ready_queue
  UNION ALL
  SELECT
    queue,
    (
      SELECT max(job.priority)
      FROM holdfast_job AS job INDEXED BY holdfast_job_ready
      WHERE job.namespace_id = :ns
        AND job.queue = priority_level.queue
        AND job.state = 'queued'
        AND job.parked = 0
        AND job.priority < priority_level.priority
    ),
    level_number + 1
  FROM priority_level
  WHERE priority IS NOT NULL AND level_number <= 100
),
delayed_queue AS MATERIALIZED (
  --@include queues_to_count(holdfast_job INDEXED BY holdfast_job_due, state IN ('scheduled', 'retry_wait'))
),
waiting_queue AS MATERIALIZED (
  --@include queues_to_count(holdfast_child INDEXED BY holdfast_child_queue, true)
),
archive_queue AS MATERIALIZED (
  --@include queues_to_count(holdfast_archive INDEXED BY holdfast_archive_by_queue, true)
)
-- Ready jobs. A limit of 2^53 - 1 means no limit, and counting without the subquery then takes a third less time.
SELECT
  queue, 'queued' AS state,
  CASE
    WHEN :limit >= 9007199254740991 THEN (
      SELECT count(*)
      FROM holdfast_job INDEXED BY holdfast_job_ready
      WHERE @is_ready_in(ready_queue.queue)
    )
    ELSE (
      SELECT count(*)
      FROM (
        SELECT 1
        FROM holdfast_job INDEXED BY holdfast_job_ready
        WHERE @is_ready_in(ready_queue.queue)
        LIMIT :limit
      )
    )
  END AS jobs,
  NULL AS oldest_ms, 0 AS due
FROM ready_queue
UNION ALL
-- The oldest ready job is the first job of some priority. After 100 priorities, the remaining jobs are scanned.
SELECT
  queue, 'queued', 0,
  :now - CASE
    WHEN level_number <= 100 THEN (
      SELECT min(run_at)
      FROM holdfast_job INDEXED BY holdfast_job_ready
      WHERE @is_ready_in(priority_level.queue) AND priority = priority_level.priority
    )
    ELSE (
      SELECT min(run_at)
      FROM (
        SELECT run_at
        FROM holdfast_job INDEXED BY holdfast_job_ready
        WHERE @is_ready_in(priority_level.queue) AND priority <= priority_level.priority
        LIMIT :limit
      )
    )
  END,
  0
FROM priority_level
WHERE priority IS NOT NULL
UNION ALL
-- Parked jobs, which are queued but wait for a limit, a handler or their topic partition.
SELECT
  queue, 'queued',
  (
    SELECT count(*)
    FROM (
      SELECT 1
      FROM holdfast_job INDEXED BY holdfast_job_parked
      WHERE @is_parked_in(parked_queue.queue)
      LIMIT :limit
    )
  ),
  :now - (
    SELECT min(run_at)
    FROM (
      SELECT run_at
      FROM holdfast_job INDEXED BY holdfast_job_parked
      WHERE @is_parked_in(parked_queue.queue)
        -- This excludes NULL, and therefore topic jobs.
        AND concurrency_key >= ''
      LIMIT :limit
    )
  ),
  0
FROM parked_queue
UNION ALL
-- Delayed jobs and pending retries: their number, the age of the oldest due one, and the number that are due.
SELECT
  queue, each_state.value,
  (
    SELECT count(*)
    FROM (
      SELECT 1
      FROM holdfast_job INDEXED BY holdfast_job_timed
      WHERE namespace_id = :ns
        AND queue = delayed_queue.queue
        AND state IN ('scheduled', 'retry_wait')
        AND state = each_state.value
      LIMIT :limit
    )
  ),
  (
    SELECT CASE WHEN partition_queue IS NULL THEN :now - run_at END
    FROM holdfast_job INDEXED BY holdfast_job_due
    WHERE namespace_id = :ns
      AND queue = delayed_queue.queue
      AND state IN ('scheduled', 'retry_wait')
      AND run_at <= :now
    ORDER BY run_at
    LIMIT 1
  ),
  (
    SELECT count(*)
    FROM (
      SELECT state
      FROM holdfast_job INDEXED BY holdfast_job_due
      WHERE namespace_id = :ns
        AND queue = delayed_queue.queue
        AND state IN ('scheduled', 'retry_wait')
        AND run_at <= :now
      ORDER BY run_at
      LIMIT :limit
    )
    WHERE state = each_state.value
  )
FROM delayed_queue
CROSS JOIN json_each('["scheduled", "retry_wait"]') AS each_state
UNION ALL
-- Jobs that wait for their parents.
SELECT
  queue, 'waiting',
  (
    SELECT count(*)
    FROM (
      SELECT 1
      FROM holdfast_child INDEXED BY holdfast_child_queue
      WHERE namespace_id = :ns AND queue = waiting_queue.queue
      LIMIT :limit
    )
  ),
  NULL, 0
FROM waiting_queue
UNION ALL
-- Finished jobs.
SELECT
  queue, each_state.value,
  CASE
    WHEN :limit >= 9007199254740991 THEN (
      SELECT count(*)
      FROM holdfast_archive INDEXED BY holdfast_archive_by_queue
      WHERE namespace_id = :ns AND queue = archive_queue.queue AND state = each_state.value
    )
    ELSE (
      SELECT count(*)
      FROM (
        SELECT 1
        FROM holdfast_archive INDEXED BY holdfast_archive_by_queue
        WHERE namespace_id = :ns AND queue = archive_queue.queue AND state = each_state.value
        LIMIT :limit
      )
    )
  END,
  NULL, 0
FROM archive_queue
CROSS JOIN json_each('["completed", "cancelled", "dlq"]') AS each_state
UNION ALL
-- Running jobs are always few, so they are counted in full.
SELECT queue, state, count(*), NULL, 0
FROM holdfast_job INDEXED BY holdfast_job_lease
WHERE namespace_id = :ns
  AND state = 'running'
  AND (:queues_json IS NULL OR queue IN (SELECT value FROM json_each(:queues_json)))
GROUP BY queue, state

-- fragment: queues_to_count(table, condition)
-- The requested queues, or else every queue that has a row that meets `condition`.
SELECT value AS queue
FROM json_each(:queues_json)
UNION ALL
SELECT queue
FROM (@scan_queues({table}, :queues_json IS NULL AND {condition})) AS found
