-- Counts jobs by queue and state, for the queues in `wanted` (a JSON array) or for all queues. A state may span several
-- rows. Running jobs are always few, and archived jobs are read from the counters.
-- `due` counts delayed jobs whose time has come. In a topic they have no age here, because only a head can start.
--! args: wanted text, limit bigint
WITH RECURSIVE clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
given AS MATERIALIZED (SELECT value COLLATE "C" AS lane FROM json_array_elements_text(:wanted::json) AS each (value)),
timed (lane) AS (
  (
    SELECT lane FROM given
    UNION ALL (SELECT lane FROM holdfast.job WHERE :wanted IS NULL AND ns = :ns AND state IN ('scheduled', 'retry_wait') ORDER BY lane LIMIT 1)
  )
  UNION ALL
  SELECT (
    SELECT job.lane FROM holdfast.job AS job
    WHERE job.ns = :ns AND job.lane > timed.lane AND job.state IN ('scheduled', 'retry_wait') ORDER BY job.lane LIMIT 1
  ) FROM timed WHERE :wanted IS NULL AND timed.lane IS NOT NULL
),
waiting_queue (lane) AS (
  (
    SELECT lane FROM given
    UNION ALL (SELECT lane FROM holdfast.child WHERE :wanted IS NULL AND ns = :ns ORDER BY lane LIMIT 1)
  )
  UNION ALL
  SELECT (
    SELECT child.lane FROM holdfast.child AS child
    WHERE child.ns = :ns AND child.lane > waiting_queue.lane ORDER BY child.lane LIMIT 1
  ) FROM waiting_queue WHERE :wanted IS NULL AND waiting_queue.lane IS NOT NULL
),
--@include queued_jobs
SELECT lane, 'queued' AS state, jobs, oldest_ms, 0::bigint AS due FROM queued
UNION ALL
SELECT timed.lane, kind.state, found.jobs, NULL, 0
FROM timed CROSS JOIN unnest(ARRAY['scheduled', 'retry_wait']) AS kind (state) CROSS JOIN LATERAL (
  SELECT count(*) AS jobs FROM (
    SELECT FROM holdfast.job AS job
    WHERE job.ns = :ns AND job.state = kind.state AND job.lane = timed.lane AND job.state IN ('scheduled', 'retry_wait') LIMIT :limit
  ) AS part
) AS found WHERE timed.lane IS NOT NULL
UNION ALL
SELECT timed.lane, found.state, 0, found.oldest_ms, found.due FROM clock CROSS JOIN timed CROSS JOIN LATERAL (
  SELECT part.state, count(*) AS due, clock.now - min(part.run_at) FILTER (WHERE part.line IS NULL) AS oldest_ms FROM (
    SELECT job.state, job.run_at, job.line FROM holdfast.job AS job
    WHERE job.ns = :ns AND job.lane = timed.lane AND job.state IN ('scheduled', 'retry_wait') AND job.run_at <= clock.now
    ORDER BY job.run_at LIMIT :limit
  ) AS part GROUP BY part.state
) AS found WHERE timed.lane IS NOT NULL
UNION ALL
SELECT waiting_queue.lane, 'waiting', found.jobs, NULL, 0 FROM waiting_queue CROSS JOIN LATERAL (
  SELECT count(*) AS jobs FROM (
    SELECT FROM holdfast.child AS child WHERE child.ns = :ns AND child.lane = waiting_queue.lane LIMIT :limit
  ) AS part
) AS found WHERE waiting_queue.lane IS NOT NULL
UNION ALL
SELECT lane, state, count(*), NULL, 0 FROM holdfast.job
WHERE ns = :ns AND state = 'running' AND (:wanted IS NULL OR lane IN (SELECT lane FROM given)) GROUP BY lane, state
UNION ALL
SELECT lane, state, sum(jobs)::bigint, NULL, 0 FROM holdfast.counter
WHERE ns = :ns AND (:wanted IS NULL OR lane IN (SELECT lane FROM given)) GROUP BY lane, state HAVING sum(jobs) <> 0
