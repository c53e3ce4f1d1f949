-- Counting jobs by queue and state, at a cost that is bounded however long the queues are.
--
-- A queued job is either ready, or parked: it waits in a separate index for a limit, a handler or its topic partition.
--
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: stats_count
-- Counts the jobs of the queues in the array `queues_json`, or of all queues if that is NULL. A count may stop at
-- `limit`. Each branch of the UNION returns these columns, and the caller combines the rows of each queue and state:
-- - `queue`, `state` and the number of `jobs`.
-- - `oldest_ms`: how long the oldest job has been able to run, or NULL. The caller computes it separately for topics.
-- - `due`: the number of delayed jobs whose time has come.
--
-- Each `_queue` CTE lists the queues in which to count one kind of job. If `without_finished` is 1, the finished jobs
-- are not counted, so the cost does not depend on the history.
WITH RECURSIVE ready_queue AS MATERIALIZED (
  @queues_to_count(holdfast_job INDEXED BY holdfast_job_ready, state = 'queued' AND parked = 0)
),
parked_queue AS MATERIALIZED (
  @queues_to_count(holdfast_job INDEXED BY holdfast_job_parked, state = 'queued' AND parked = 1)
),
priority_level (queue, priority, level_number) AS (
  -- Numbers the priorities of each queue's ready jobs from the highest down,
  -- with one index lookup each. It stops at level 101.
  SELECT queue, (
    SELECT max(priority)
    FROM holdfast_job INDEXED BY holdfast_job_ready
    WHERE @is_ready_in(ready_queue.queue)
  ), 1
  FROM ready_queue
  UNION ALL
  SELECT
    queue,
    (
      SELECT max(priority)
      FROM holdfast_job INDEXED BY holdfast_job_ready
      WHERE @is_ready_in(priority_level.queue) AND priority < priority_level.priority
    ),
    level_number + 1
  FROM priority_level
  WHERE priority IS NOT NULL AND level_number <= 100
),
delayed_queue AS MATERIALIZED (
  @queues_to_count(holdfast_job INDEXED BY holdfast_job_due, state IN ('scheduled', 'retry_wait'))
),
sequence_queue AS MATERIALIZED (
  @queues_to_count(holdfast_job INDEXED BY holdfast_job_sequence, @waits_in_sequence)
),
waiting_queue AS MATERIALIZED (
  @queues_to_count(holdfast_child INDEXED BY holdfast_child_queue, true)
),
archive_queue AS MATERIALIZED (
  SELECT queue
  FROM (@queues_to_count(holdfast_archive INDEXED BY holdfast_archive_by_queue, true))
  WHERE :without_finished = 0
)
-- Ready and finished jobs can be very many. The caller passes Number.MAX_SAFE_INTEGER for no limit, and counting
-- without the subquery then takes a third less time.
SELECT
  queue, 'queued' AS state,
  CASE
    WHEN :limit >= 9007199254740991 THEN (
      SELECT count(*) FROM holdfast_job INDEXED BY holdfast_job_ready
      WHERE @is_ready_in(ready_queue.queue)
    )
    ELSE (SELECT count(*) FROM (
      SELECT 1 FROM holdfast_job INDEXED BY holdfast_job_ready
      WHERE @is_ready_in(ready_queue.queue)
      LIMIT :limit
    ))
  END AS jobs,
  NULL AS oldest_ms, 0 AS due
FROM ready_queue
UNION ALL
-- Ready jobs are indexed by priority and then by time, so the oldest job is the first job of some priority. Level 101
-- stands for all remaining priorities, whose jobs are scanned instead.
SELECT
  queue, 'queued', 0 AS jobs,
  :now - CASE
    WHEN level_number <= 100 THEN (
      SELECT min(run_at)
      FROM holdfast_job INDEXED BY holdfast_job_ready
      WHERE @is_ready_in(priority_level.queue) AND priority = priority_level.priority
    )
    ELSE (SELECT min(run_at) FROM (
      SELECT run_at FROM holdfast_job INDEXED BY holdfast_job_ready
      WHERE @is_ready_in(priority_level.queue) AND priority <= priority_level.priority
      LIMIT :limit
    ))
  END AS oldest_ms,
  0 AS due
FROM priority_level
WHERE priority IS NOT NULL
UNION ALL
-- `>= ''` leaves topic jobs out of the age. They are the only parked jobs whose concurrency key is NULL.
SELECT
  queue, 'queued',
  (SELECT count(*) FROM (
    SELECT 1 FROM holdfast_job INDEXED BY holdfast_job_parked
    WHERE @is_parked_in(parked_queue.queue)
    LIMIT :limit
  )) AS jobs,
  :now - (SELECT min(run_at) FROM (
    SELECT run_at FROM holdfast_job INDEXED BY holdfast_job_parked
    WHERE @is_parked_in(parked_queue.queue) AND concurrency_key >= ''
    LIMIT :limit
  )) AS oldest_ms,
  0 AS due
FROM parked_queue
UNION ALL
-- The index `timed` orders these jobs by state, and `due` by run time. The age is that of the queue's earliest due job
-- in either state. It is NULL for a topic, whose jobs have a `partition_queue`.
SELECT
  queue, each_state.value,
  (SELECT count(*) FROM (
    SELECT 1 FROM holdfast_job INDEXED BY holdfast_job_timed
    WHERE @is_delayed_in(delayed_queue.queue) AND state = each_state.value
    LIMIT :limit
  )) AS jobs,
  (
    SELECT CASE WHEN partition_queue IS NULL THEN :now - run_at END
    FROM holdfast_job INDEXED BY holdfast_job_due
    WHERE @is_due_in(delayed_queue.queue)
    ORDER BY run_at
    LIMIT 1
  ) AS oldest_ms,
  (
    SELECT count(*)
    FROM (
      SELECT state
      FROM holdfast_job INDEXED BY holdfast_job_due
      WHERE @is_due_in(delayed_queue.queue)
      ORDER BY run_at
      LIMIT :limit
    )
    WHERE state = each_state.value
  ) AS due
FROM delayed_queue
CROSS JOIN json_each('["scheduled", "retry_wait"]') AS each_state
UNION ALL
-- Jobs that wait for their parents. Each has a row in `holdfast_child`.
SELECT
  queue, 'waiting',
  (SELECT count(*) FROM (
    SELECT 1 FROM holdfast_child INDEXED BY holdfast_child_queue
    WHERE namespace_id = :ns AND queue = waiting_queue.queue
    LIMIT :limit
  )),
  NULL AS oldest_ms, 0 AS due
FROM waiting_queue
UNION ALL
-- Jobs that wait for an earlier job with the same sequence key.
SELECT
  queue, 'waiting',
  (SELECT count(*) FROM (
    SELECT 1 FROM holdfast_job INDEXED BY holdfast_job_sequence
    WHERE namespace_id = :ns AND queue = sequence_queue.queue AND @waits_in_sequence
    LIMIT :limit
  )),
  NULL AS oldest_ms, 0 AS due
FROM sequence_queue
UNION ALL
SELECT
  queue, each_state.value,
  CASE
    WHEN :limit >= 9007199254740991 THEN (
      SELECT count(*) FROM holdfast_archive INDEXED BY holdfast_archive_by_queue
      WHERE namespace_id = :ns AND queue = archive_queue.queue AND state = each_state.value
    )
    ELSE (SELECT count(*) FROM (
      SELECT 1 FROM holdfast_archive INDEXED BY holdfast_archive_by_queue
      WHERE namespace_id = :ns AND queue = archive_queue.queue AND state = each_state.value
      LIMIT :limit
    ))
  END,
  NULL AS oldest_ms, 0 AS due
FROM archive_queue
CROSS JOIN json_each('["completed", "cancelled", "dlq"]') AS each_state
UNION ALL
-- The dead letters that list a replay (see steps.sql). This stops one short of the limit, so that a capped count never
-- says that all were replayed.
SELECT
  queue, 'replayed',
  (
    SELECT count(*)
    FROM (
      SELECT seq FROM holdfast_archive INDEXED BY holdfast_archive_by_queue
      WHERE namespace_id = :ns AND queue = archive_queue.queue AND state = 'dlq'
      LIMIT :limit - 1
    ) AS dead
    WHERE EXISTS (SELECT 1 FROM holdfast_job_signal WHERE job_seq = dead.seq AND number = -1)
  ),
  NULL AS oldest_ms, 0 AS due
FROM archive_queue
UNION ALL
-- Running jobs are always few, so they are counted in full.
SELECT queue, state, count(*), NULL AS oldest_ms, 0 AS due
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

-- fragment: is_due_in(queue)
@is_delayed_in({queue}) AND run_at <= :now
