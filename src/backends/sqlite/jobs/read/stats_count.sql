-- Counts jobs per queue and state, for the queues in the JSON array `wanted` or for all. One state may have several
-- rows. The query skips from queue to queue in each index and counts up to the limit. Running jobs are always few, so
-- they are counted in full. Without a limit, the states that can have millions of jobs are counted without a subquery,
-- which takes a third less time.
--
-- The oldest ready job is the first job of some priority. The 100 highest priorities are looked up one by one, and the
-- rest are scanned. Topic jobs are parked without a key, and most of them are not ready. `due` counts the delayed jobs
-- whose time has come. In a topic they have no age here, because only a head can start.
WITH RECURSIVE ready (lane) AS (
  SELECT value FROM json_each(:wanted)
  UNION ALL
  SELECT min(lane) FROM holdfast_job INDEXED BY holdfast_job_ready WHERE :wanted IS NULL AND ns = :ns AND state = 'queued' AND parked = 0
  UNION ALL
  SELECT (
    SELECT min(job.lane) FROM holdfast_job AS job INDEXED BY holdfast_job_ready
    WHERE job.ns = :ns AND job.lane > ready.lane AND job.state = 'queued' AND job.parked = 0
  ) FROM ready WHERE :wanted IS NULL AND ready.lane IS NOT NULL
),
aside (lane) AS (
  SELECT value FROM json_each(:wanted)
  UNION ALL
  SELECT min(lane) FROM holdfast_job INDEXED BY holdfast_job_parked WHERE :wanted IS NULL AND ns = :ns AND state = 'queued' AND parked = 1
  UNION ALL
  SELECT (
    SELECT min(job.lane) FROM holdfast_job AS job INDEXED BY holdfast_job_parked
    WHERE job.ns = :ns AND job.lane > aside.lane AND job.state = 'queued' AND job.parked = 1
  ) FROM aside WHERE :wanted IS NULL AND aside.lane IS NOT NULL
),
level (lane, priority, number) AS (
  SELECT lane, (
    SELECT max(priority) FROM holdfast_job INDEXED BY holdfast_job_ready
    WHERE ns = :ns AND lane = ready.lane AND state = 'queued' AND parked = 0
  ), 1 FROM ready
  UNION ALL
  SELECT lane, (
    SELECT max(job.priority) FROM holdfast_job AS job INDEXED BY holdfast_job_ready
    WHERE job.ns = :ns AND job.lane = level.lane AND job.state = 'queued' AND job.parked = 0 AND job.priority < level.priority
  ), number + 1 FROM level WHERE priority IS NOT NULL AND number <= 100
),
timed (lane) AS (
  SELECT value FROM json_each(:wanted)
  UNION ALL
  SELECT min(lane) FROM holdfast_job INDEXED BY holdfast_job_due WHERE :wanted IS NULL AND ns = :ns AND state IN ('scheduled', 'retry_wait')
  UNION ALL
  SELECT (
    SELECT min(job.lane) FROM holdfast_job AS job INDEXED BY holdfast_job_due
    WHERE job.ns = :ns AND job.lane > timed.lane AND job.state IN ('scheduled', 'retry_wait')
  ) FROM timed WHERE :wanted IS NULL AND timed.lane IS NOT NULL
),
held (lane) AS (
  SELECT value FROM json_each(:wanted)
  UNION ALL
  SELECT min(lane) FROM holdfast_child INDEXED BY holdfast_child_lane WHERE :wanted IS NULL AND ns = :ns
  UNION ALL
  SELECT (
    SELECT min(child.lane) FROM holdfast_child AS child INDEXED BY holdfast_child_lane
    WHERE child.ns = :ns AND child.lane > held.lane
  ) FROM held WHERE :wanted IS NULL AND held.lane IS NOT NULL
),
ended (lane) AS (
  SELECT value FROM json_each(:wanted)
  UNION ALL
  SELECT min(lane) FROM holdfast_archive INDEXED BY holdfast_archive_lane WHERE :wanted IS NULL AND ns = :ns
  UNION ALL
  SELECT (
    SELECT min(archive.lane) FROM holdfast_archive AS archive INDEXED BY holdfast_archive_lane
    WHERE archive.ns = :ns AND archive.lane > ended.lane
  ) FROM ended WHERE :wanted IS NULL AND ended.lane IS NOT NULL
)
SELECT lane, 'queued' AS state, CASE WHEN :limit >= 9007199254740991 THEN (
  SELECT count(*) FROM holdfast_job INDEXED BY holdfast_job_ready WHERE ns = :ns AND lane = ready.lane AND state = 'queued' AND parked = 0
) ELSE (
  SELECT count(*) FROM (
    SELECT 1 FROM holdfast_job INDEXED BY holdfast_job_ready
    WHERE ns = :ns AND lane = ready.lane AND state = 'queued' AND parked = 0 LIMIT :limit
  )
) END AS jobs, NULL AS oldest_ms, 0 AS due FROM ready WHERE lane IS NOT NULL
UNION ALL
SELECT lane, 'queued', 0, :now - CASE
  WHEN number <= 100 THEN (
    SELECT min(run_at) FROM holdfast_job INDEXED BY holdfast_job_ready
    WHERE ns = :ns AND lane = level.lane AND state = 'queued' AND parked = 0 AND priority = level.priority
  )
  ELSE (
    SELECT min(run_at) FROM (
      SELECT run_at FROM holdfast_job INDEXED BY holdfast_job_ready
      WHERE ns = :ns AND lane = level.lane AND state = 'queued' AND parked = 0 AND priority <= level.priority LIMIT :limit
    )
  )
END, 0 FROM level WHERE priority IS NOT NULL
UNION ALL
SELECT lane, 'queued', (
  SELECT count(*) FROM (
    SELECT 1 FROM holdfast_job INDEXED BY holdfast_job_parked WHERE ns = :ns AND lane = aside.lane AND state = 'queued' AND parked = 1 LIMIT :limit
  )
), :now - (
  SELECT min(run_at) FROM (
    SELECT run_at FROM holdfast_job INDEXED BY holdfast_job_parked
    WHERE ns = :ns AND lane = aside.lane AND state = 'queued' AND parked = 1 AND concurrency_key >= '' LIMIT :limit
  )
), 0 FROM aside WHERE lane IS NOT NULL
UNION ALL
SELECT lane, kind.value, (
  SELECT count(*) FROM (
    SELECT 1 FROM holdfast_job INDEXED BY holdfast_job_timed
    WHERE ns = :ns AND lane = timed.lane AND state IN ('scheduled', 'retry_wait') AND state = kind.value LIMIT :limit
  )
), (
  SELECT CASE WHEN line IS NULL THEN :now - run_at END FROM holdfast_job INDEXED BY holdfast_job_due
  WHERE ns = :ns AND lane = timed.lane AND state IN ('scheduled', 'retry_wait') AND run_at <= :now ORDER BY run_at LIMIT 1
), (
  SELECT count(*) FROM (
    SELECT state FROM holdfast_job INDEXED BY holdfast_job_due
    WHERE ns = :ns AND lane = timed.lane AND state IN ('scheduled', 'retry_wait') AND run_at <= :now ORDER BY run_at LIMIT :limit
  ) WHERE state = kind.value
) FROM timed CROSS JOIN json_each('["scheduled", "retry_wait"]') AS kind WHERE lane IS NOT NULL
UNION ALL
SELECT lane, 'waiting', (
  SELECT count(*) FROM (SELECT 1 FROM holdfast_child INDEXED BY holdfast_child_lane WHERE ns = :ns AND lane = held.lane LIMIT :limit)
), NULL, 0 FROM held WHERE lane IS NOT NULL
UNION ALL
SELECT lane, kind.value, CASE WHEN :limit >= 9007199254740991 THEN (
  SELECT count(*) FROM holdfast_archive INDEXED BY holdfast_archive_lane WHERE ns = :ns AND lane = ended.lane AND state = kind.value
) ELSE (
  SELECT count(*) FROM (
    SELECT 1 FROM holdfast_archive INDEXED BY holdfast_archive_lane WHERE ns = :ns AND lane = ended.lane AND state = kind.value LIMIT :limit
  )
) END, NULL, 0 FROM ended CROSS JOIN json_each('["completed", "cancelled", "dlq"]') AS kind WHERE lane IS NOT NULL
UNION ALL
SELECT lane, state, count(*), NULL, 0 FROM holdfast_job INDEXED BY holdfast_job_lease
WHERE ns = :ns AND state = 'running' AND (:wanted IS NULL OR lane IN (SELECT value FROM json_each(:wanted))) GROUP BY lane, state
