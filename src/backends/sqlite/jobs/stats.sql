-- Counting jobs by queue and state.

-- name: stats_count
-- Counts jobs per queue and state, for the queues in the JSON array `wanted` or for all. One state may have several
-- rows. The query skips from queue to queue in each index and counts up to the limit. Running jobs are always few, so
-- they are counted in full. Without a limit, the states that can have millions of jobs are counted without a subquery,
-- which takes a third less time.
--
-- The oldest ready job is the first job of some priority. The 100 highest priorities are looked up one by one, and the
-- rest are scanned. Parked jobs are queued jobs that a limit or their order keeps out of the ready index. Topic jobs
-- are parked without a key, and most of them are not ready. `due` counts the delayed jobs whose time has come. In a
-- topic they have no age here, because only the first job of a partition can start.
--
-- `wanted` is NULL for all queues, and a `limit` of 9007199254740991 (2^53 - 1) means no limit.
WITH RECURSIVE ready_queue (lane) AS (
  SELECT value
  FROM json_each(:wanted)
  UNION ALL
  SELECT min(lane)
  FROM holdfast_job INDEXED BY holdfast_job_ready
  WHERE :wanted IS NULL AND ns = :ns AND state = 'queued' AND parked = 0
  UNION ALL
  SELECT (
    SELECT min(job.lane)
    FROM holdfast_job AS job INDEXED BY holdfast_job_ready
    WHERE job.ns = :ns
      AND job.lane > ready_queue.lane
      AND job.state = 'queued'
      AND job.parked = 0
  )
  FROM ready_queue
  WHERE :wanted IS NULL AND ready_queue.lane IS NOT NULL
),
parked_queue (lane) AS (
  SELECT value
  FROM json_each(:wanted)
  UNION ALL
  SELECT min(lane)
  FROM holdfast_job INDEXED BY holdfast_job_parked
  WHERE :wanted IS NULL AND ns = :ns AND state = 'queued' AND parked = 1
  UNION ALL
  SELECT (
    SELECT min(job.lane)
    FROM holdfast_job AS job INDEXED BY holdfast_job_parked
    WHERE job.ns = :ns
      AND job.lane > parked_queue.lane
      AND job.state = 'queued'
      AND job.parked = 1
  )
  FROM parked_queue
  WHERE :wanted IS NULL AND parked_queue.lane IS NOT NULL
),
priority_level (lane, priority, level_number) AS (
  SELECT
    lane,
    (
      SELECT max(priority)
      FROM holdfast_job INDEXED BY holdfast_job_ready
      WHERE ns = :ns
        AND lane = ready_queue.lane
        AND state = 'queued'
        AND parked = 0
    ),
    1
  FROM ready_queue
  UNION ALL
  SELECT
    lane,
    (
      SELECT max(job.priority)
      FROM holdfast_job AS job INDEXED BY holdfast_job_ready
      WHERE job.ns = :ns
        AND job.lane = priority_level.lane
        AND job.state = 'queued'
        AND job.parked = 0
        AND job.priority < priority_level.priority
    ),
    level_number + 1
  FROM priority_level
  WHERE priority IS NOT NULL AND level_number <= 100
),
delayed_queue (lane) AS (
  SELECT value
  FROM json_each(:wanted)
  UNION ALL
  SELECT min(lane)
  FROM holdfast_job INDEXED BY holdfast_job_due
  WHERE :wanted IS NULL AND ns = :ns AND state IN ('scheduled', 'retry_wait')
  UNION ALL
  SELECT (
    SELECT min(job.lane)
    FROM holdfast_job AS job INDEXED BY holdfast_job_due
    WHERE job.ns = :ns AND job.lane > delayed_queue.lane AND job.state IN ('scheduled', 'retry_wait')
  )
  FROM delayed_queue
  WHERE :wanted IS NULL AND delayed_queue.lane IS NOT NULL
),
blocked_queue (lane) AS (
  SELECT value
  FROM json_each(:wanted)
  UNION ALL
  SELECT min(lane)
  FROM holdfast_child INDEXED BY holdfast_child_lane
  WHERE :wanted IS NULL AND ns = :ns
  UNION ALL
  SELECT (
    SELECT min(child.lane)
    FROM holdfast_child AS child INDEXED BY holdfast_child_lane
    WHERE child.ns = :ns AND child.lane > blocked_queue.lane
  )
  FROM blocked_queue
  WHERE :wanted IS NULL AND blocked_queue.lane IS NOT NULL
),
archive_queue (lane) AS (
  SELECT value
  FROM json_each(:wanted)
  UNION ALL
  SELECT min(lane)
  FROM holdfast_archive INDEXED BY holdfast_archive_lane
  WHERE :wanted IS NULL AND ns = :ns
  UNION ALL
  SELECT (
    SELECT min(archive.lane)
    FROM holdfast_archive AS archive INDEXED BY holdfast_archive_lane
    WHERE archive.ns = :ns AND archive.lane > archive_queue.lane
  )
  FROM archive_queue
  WHERE :wanted IS NULL AND archive_queue.lane IS NOT NULL
)
SELECT
  lane, 'queued' AS state,
  CASE
    WHEN :limit >= 9007199254740991 THEN (
      SELECT count(*)
      FROM holdfast_job INDEXED BY holdfast_job_ready
      WHERE ns = :ns
        AND lane = ready_queue.lane
        AND state = 'queued'
        AND parked = 0
    )
    ELSE (
      SELECT count(*)
      FROM (
        SELECT 1
        FROM holdfast_job INDEXED BY holdfast_job_ready
        WHERE ns = :ns
          AND lane = ready_queue.lane
          AND state = 'queued'
          AND parked = 0
        LIMIT :limit
      )
    )
  END AS jobs,
  NULL AS oldest_ms, 0 AS due
FROM ready_queue
WHERE lane IS NOT NULL
UNION ALL
SELECT
  lane, 'queued', 0,
  :now - CASE
    WHEN level_number <= 100 THEN (
      SELECT min(run_at)
      FROM holdfast_job INDEXED BY holdfast_job_ready
      WHERE ns = :ns
        AND lane = priority_level.lane
        AND state = 'queued'
        AND parked = 0
        AND priority = priority_level.priority
    )
    ELSE (
      SELECT min(run_at)
      FROM (
        SELECT run_at
        FROM holdfast_job INDEXED BY holdfast_job_ready
        WHERE ns = :ns
          AND lane = priority_level.lane
          AND state = 'queued'
          AND parked = 0
          AND priority <= priority_level.priority
        LIMIT :limit
      )
    )
  END,
  0
FROM priority_level
WHERE priority IS NOT NULL
UNION ALL
SELECT
  lane, 'queued',
  (
    SELECT count(*)
    FROM (
      SELECT 1
      FROM holdfast_job INDEXED BY holdfast_job_parked
      WHERE ns = :ns
        AND lane = parked_queue.lane
        AND state = 'queued'
        AND parked = 1
      LIMIT :limit
    )
  ),
  :now - (
    SELECT min(run_at)
    FROM (
      SELECT run_at
      FROM holdfast_job INDEXED BY holdfast_job_parked
      WHERE ns = :ns
        AND lane = parked_queue.lane
        AND state = 'queued'
        AND parked = 1
        -- This excludes NULL, and therefore topic jobs.
        AND concurrency_key >= ''
      LIMIT :limit
    )
  ),
  0
FROM parked_queue
WHERE lane IS NOT NULL
UNION ALL
SELECT
  lane, each_state.value,
  (
    SELECT count(*)
    FROM (
      SELECT 1
      FROM holdfast_job INDEXED BY holdfast_job_timed
      WHERE ns = :ns
        AND lane = delayed_queue.lane
        AND state IN ('scheduled', 'retry_wait')
        AND state = each_state.value
      LIMIT :limit
    )
  ),
  (
    SELECT CASE WHEN line IS NULL THEN :now - run_at END
    FROM holdfast_job INDEXED BY holdfast_job_due
    WHERE ns = :ns
      AND lane = delayed_queue.lane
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
      WHERE ns = :ns
        AND lane = delayed_queue.lane
        AND state IN ('scheduled', 'retry_wait')
        AND run_at <= :now
      ORDER BY run_at
      LIMIT :limit
    )
    WHERE state = each_state.value
  )
FROM delayed_queue
CROSS JOIN json_each('["scheduled", "retry_wait"]') AS each_state
WHERE lane IS NOT NULL
UNION ALL
SELECT
  lane, 'waiting',
  (
    SELECT count(*)
    FROM (
      SELECT 1
      FROM holdfast_child INDEXED BY holdfast_child_lane
      WHERE ns = :ns AND lane = blocked_queue.lane
      LIMIT :limit
    )
  ),
  NULL, 0
FROM blocked_queue
WHERE lane IS NOT NULL
UNION ALL
SELECT
  lane, each_state.value,
  CASE
    WHEN :limit >= 9007199254740991 THEN (
      SELECT count(*)
      FROM holdfast_archive INDEXED BY holdfast_archive_lane
      WHERE ns = :ns AND lane = archive_queue.lane AND state = each_state.value
    )
    ELSE (
      SELECT count(*)
      FROM (
        SELECT 1
        FROM holdfast_archive INDEXED BY holdfast_archive_lane
        WHERE ns = :ns AND lane = archive_queue.lane AND state = each_state.value
        LIMIT :limit
      )
    )
  END,
  NULL, 0
FROM archive_queue
CROSS JOIN json_each('["completed", "cancelled", "dlq"]') AS each_state
WHERE lane IS NOT NULL
UNION ALL
SELECT lane, state, count(*), NULL, 0
FROM holdfast_job INDEXED BY holdfast_job_lease
WHERE ns = :ns
  AND state = 'running'
  AND (:wanted IS NULL OR lane IN (SELECT value FROM json_each(:wanted)))
GROUP BY lane, state
