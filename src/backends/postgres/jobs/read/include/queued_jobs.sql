-- Counts the queued jobs of the `requested_queue` queues, or of all queues, and finds the oldest.
-- - It skips from queue to queue in each index, and counts only up to the limit.
-- - Topic jobs are parked without a key. They have no age here, because most of them cannot start yet.
-- - The counts include the jobs in `batch_leased`, which the caller subtracts. The ages do not.
-- - Each count has an ORDER BY so that the planner picks the intended index.
-- - The oldest job is the first job of some priority. After 100 priorities, the remaining jobs are scanned instead.
ready_queue (lane) AS (
  (
    SELECT lane
    FROM requested_queue
    UNION ALL
    (
      SELECT lane
      FROM holdfast.job
      WHERE :wanted IS NULL AND ns = :ns AND state = 'queued' AND NOT parked
      ORDER BY lane
      LIMIT 1
    )
  )
  UNION ALL
  SELECT (
    SELECT job.lane
    FROM holdfast.job AS job
    WHERE job.ns = :ns
      AND job.lane > ready_queue.lane
      AND job.state = 'queued'
      AND NOT job.parked
    ORDER BY job.lane
    LIMIT 1
  )
  FROM ready_queue
  WHERE :wanted IS NULL AND ready_queue.lane IS NOT NULL
),
parked_queue (lane) AS (
  (
    SELECT lane
    FROM requested_queue
    UNION ALL
    (
      SELECT lane
      FROM holdfast.job
      WHERE :wanted IS NULL AND ns = :ns AND state = 'queued' AND parked
      ORDER BY lane
      LIMIT 1
    )
  )
  UNION ALL
  SELECT (
    SELECT job.lane
    FROM holdfast.job AS job
    WHERE job.ns = :ns
      AND job.lane > parked_queue.lane
      AND job.state = 'queued'
      AND job.parked
    ORDER BY job.lane
    LIMIT 1
  )
  FROM parked_queue
  WHERE :wanted IS NULL AND parked_queue.lane IS NOT NULL
),
priority_level (lane, priority, number) AS (
  SELECT ready_queue.lane, highest.priority, 1
  FROM ready_queue
  CROSS JOIN LATERAL (
    SELECT job.priority
    FROM holdfast.job AS job
    WHERE job.ns = :ns
      AND job.lane = ready_queue.lane
      AND job.state = 'queued'
      AND NOT job.parked
    ORDER BY job.priority DESC
    LIMIT 1
  ) AS highest
  UNION ALL
  SELECT priority_level.lane, next_lower.priority, priority_level.number + 1
  FROM priority_level
  CROSS JOIN LATERAL (
    SELECT job.priority
    FROM holdfast.job AS job
    WHERE job.ns = :ns
      AND job.lane = priority_level.lane
      AND job.state = 'queued'
      AND NOT job.parked
      AND job.priority < priority_level.priority
    ORDER BY job.priority DESC
    LIMIT 1
  ) AS next_lower
  WHERE priority_level.number <= 100
),
-- Counting per queue reads an unvacuumed page once for each queue with a job on it. If the combined limits reach ten
-- jobs per page, all queues are counted in one unordered pass (`|| ''`) instead.
strategy AS MATERIALIZED (
  SELECT :wanted IS NULL AND count(lane) * :limit::numeric >= greatest(
    100000,
    10 * pg_relation_size('holdfast.job'::regclass) / 8192
  ) AS is_one_pass
  FROM ready_queue
),
-- A separate CTE, so that the server starts no parallel workers for it when it is unused.
one_pass AS MATERIALIZED (
  SELECT job.lane || '' AS lane, count(*) AS jobs
  FROM holdfast.job AS job
  WHERE :wanted IS NULL
    AND job.ns = :ns
    AND job.state = 'queued'
    AND NOT job.parked
  GROUP BY 1
),
queued AS (
  SELECT ready_queue.lane, totals.jobs, NULL::bigint AS oldest_ms
  FROM ready_queue
  CROSS JOIN LATERAL (
    SELECT count(*) AS jobs
    FROM (
      SELECT FROM holdfast.job AS job
      WHERE job.ns = :ns
        AND job.lane = ready_queue.lane
        AND job.state = 'queued'
        AND NOT job.parked
      ORDER BY job.priority DESC, job.run_at, job.seq
      LIMIT :limit + (SELECT count(*) FROM batch_leased)
    ) AS capped
  ) AS totals
  WHERE ready_queue.lane IS NOT NULL
    AND NOT (SELECT is_one_pass FROM strategy)
  UNION ALL
  SELECT lane, jobs, NULL
  FROM one_pass
  WHERE (SELECT is_one_pass FROM strategy)
  UNION ALL
  SELECT
    priority_level.lane, 0,
    clock.now - CASE
      WHEN priority_level.number <= 100 THEN (
        SELECT job.run_at
        FROM holdfast.job AS job
        WHERE job.ns = :ns
          AND job.lane = priority_level.lane
          AND job.state = 'queued'
          AND NOT job.parked
          AND job.priority = priority_level.priority
          AND job.seq NOT IN (SELECT seq FROM batch_leased)
        ORDER BY job.run_at
        LIMIT 1
      )
      ELSE (
        SELECT min(capped.run_at)
        FROM (
          SELECT job.run_at
          FROM holdfast.job AS job
          WHERE job.ns = :ns
            AND job.lane = priority_level.lane
            AND job.state = 'queued'
            AND NOT job.parked
            AND job.priority <= priority_level.priority
            AND job.seq NOT IN (SELECT seq FROM batch_leased)
          ORDER BY job.priority DESC, job.run_at, job.seq
          LIMIT :limit
        ) AS capped
      )
    END
  FROM clock, priority_level
  UNION ALL
  SELECT parked_queue.lane, totals.jobs, clock.now - totals.run_at
  FROM clock, parked_queue
  CROSS JOIN LATERAL (
    SELECT count(*) AS jobs, min(capped.run_at) FILTER (WHERE capped.concurrency_key IS NOT NULL) AS run_at
    FROM (
      SELECT job.run_at, job.concurrency_key
      FROM holdfast.job AS job
      WHERE job.ns = :ns
        AND job.lane = parked_queue.lane
        AND job.state = 'queued'
        AND job.parked
      ORDER BY job.concurrency_key, job.priority DESC, job.run_at, job.seq
      LIMIT :limit
    ) AS capped
  ) AS totals
  WHERE parked_queue.lane IS NOT NULL
)
