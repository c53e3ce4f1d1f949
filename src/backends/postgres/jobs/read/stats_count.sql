-- Counts jobs by queue and state, for the queues in `wanted` (a JSON array) or for all queues. A state may span several
-- rows. Running jobs are always few, and archived jobs are read from the counters.
-- `due` counts delayed jobs whose time has come. In a topic they have no age here, because only a head can start.
--! args: wanted text, limit bigint
WITH RECURSIVE clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
requested_queue AS MATERIALIZED (
  SELECT value COLLATE "C" AS lane
  FROM json_array_elements_text(:wanted::json) AS queue_name (value)
),
delayed_queue (lane) AS (
  (
    SELECT lane
    FROM requested_queue
    UNION ALL
    (
      SELECT lane
      FROM holdfast.job
      WHERE :wanted IS NULL AND ns = :ns AND state IN ('scheduled', 'retry_wait')
      ORDER BY lane
      LIMIT 1
    )
  )
  UNION ALL
  SELECT (
    SELECT job.lane
    FROM holdfast.job AS job
    WHERE job.ns = :ns AND job.lane > delayed_queue.lane AND job.state IN ('scheduled', 'retry_wait')
    ORDER BY job.lane
    LIMIT 1
  )
  FROM delayed_queue
  WHERE :wanted IS NULL AND delayed_queue.lane IS NOT NULL
),
waiting_queue (lane) AS (
  (
    SELECT lane
    FROM requested_queue
    UNION ALL
    (
      SELECT lane
      FROM holdfast.child
      WHERE :wanted IS NULL AND ns = :ns
      ORDER BY lane
      LIMIT 1
    )
  )
  UNION ALL
  SELECT (
    SELECT child.lane
    FROM holdfast.child AS child
    WHERE child.ns = :ns AND child.lane > waiting_queue.lane
    ORDER BY child.lane
    LIMIT 1
  )
  FROM waiting_queue
  WHERE :wanted IS NULL AND waiting_queue.lane IS NOT NULL
),
--@include batch_leased_jobs,
--@include queued_jobs
SELECT lane, 'queued' AS state, jobs, oldest_ms, 0::bigint AS due
FROM queued
UNION ALL
SELECT delayed_queue.lane, listed.state, totals.jobs, NULL, 0
FROM delayed_queue
CROSS JOIN unnest(ARRAY['scheduled', 'retry_wait']) AS listed (state)
CROSS JOIN LATERAL (
  SELECT count(*) AS jobs
  FROM (
    SELECT FROM holdfast.job AS job
    WHERE job.ns = :ns
      AND job.state = listed.state
      AND job.lane = delayed_queue.lane
      AND job.state IN ('scheduled', 'retry_wait')
    LIMIT :limit
  ) AS capped
) AS totals
WHERE delayed_queue.lane IS NOT NULL
UNION ALL
SELECT delayed_queue.lane, totals.state, 0, totals.oldest_ms, totals.due
FROM clock
CROSS JOIN delayed_queue
CROSS JOIN LATERAL (
  SELECT capped.state, count(*) AS due, clock.now - min(capped.run_at) FILTER (WHERE capped.line IS NULL) AS oldest_ms
  FROM (
    SELECT job.state, job.run_at, job.line
    FROM holdfast.job AS job
    WHERE job.ns = :ns
      AND job.lane = delayed_queue.lane
      AND job.state IN ('scheduled', 'retry_wait')
      AND job.run_at <= clock.now
    ORDER BY job.run_at
    LIMIT :limit
  ) AS capped
  GROUP BY capped.state
) AS totals
WHERE delayed_queue.lane IS NOT NULL
UNION ALL
SELECT waiting_queue.lane, 'waiting', totals.jobs, NULL, 0
FROM waiting_queue
CROSS JOIN LATERAL (
  SELECT count(*) AS jobs
  FROM (
    SELECT FROM holdfast.child AS child
    WHERE child.ns = :ns AND child.lane = waiting_queue.lane
    LIMIT :limit
  ) AS capped
) AS totals
WHERE waiting_queue.lane IS NOT NULL
UNION ALL
SELECT lane, state, count(*), NULL, 0
FROM holdfast.job
WHERE ns = :ns
  AND state = 'running'
  AND (:wanted IS NULL OR lane IN (SELECT lane FROM requested_queue))
GROUP BY lane, state
UNION ALL
-- The rows of batch members say `queued`, and were counted as such.
SELECT lane, moved.state, moved.sign * count(*), NULL, 0
FROM batch_leased, (VALUES ('running', 1), ('queued', -1)) AS moved (state, sign)
WHERE :wanted IS NULL OR lane IN (SELECT lane FROM requested_queue)
GROUP BY lane, moved.state, moved.sign
UNION ALL
SELECT lane, state, sum(jobs)::bigint, NULL, 0
FROM holdfast.counter
WHERE ns = :ns
  AND (:wanted IS NULL OR lane IN (SELECT lane FROM requested_queue))
GROUP BY lane, state
HAVING sum(jobs) <> 0
