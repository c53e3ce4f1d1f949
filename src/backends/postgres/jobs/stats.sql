-- Counting jobs by queue and state, at a cost that is bounded however long the queues are.
--
-- A parked job is queued, but waits outside the index of ready jobs for a limit, a handler or its topic partition. A
-- batch lease is one row that leases many jobs, its members, whose own rows still say `queued`.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: stats_count
-- Counts the jobs of the queues in the array `queues_json`, or of all queues if that is NULL. A count may stop at
-- `limit`. Each branch of the final UNION reads one index, and the caller combines the rows of each queue and state.
-- - `oldest_ms` is how long the oldest ready job has waited. Topic jobs have no age here, because only the head of a
--   partition can start.
-- - `due` counts the delayed jobs whose time has come.
--! args: queues_json text, limit bigint
WITH RECURSIVE clock AS MATERIALIZED (SELECT @now_ms AS now),
requested_queue AS MATERIALIZED (
  SELECT value COLLATE "C" AS queue
  FROM json_array_elements_text(:queues_json::json) AS queue_name (value)
),
delayed_queue AS MATERIALIZED (
  --@include queues_to_count(holdfast.job, state IN ('scheduled', 'retry_wait'))
),
waiting_queue AS MATERIALIZED (
  --@include queues_to_count(holdfast.child, true)
),
--@include batch_leased_jobs,
--@include queued_jobs
SELECT queue, 'queued' AS state, jobs, oldest_ms, 0::bigint AS due
FROM queued
UNION ALL
-- Delayed jobs and pending retries.
SELECT delayed_queue.queue, listed.state, totals.jobs, NULL, 0
FROM delayed_queue
CROSS JOIN unnest(ARRAY['scheduled', 'retry_wait']) AS listed (state)
CROSS JOIN LATERAL (
  SELECT count(*) AS jobs
  FROM (
    SELECT FROM holdfast.job AS job
    WHERE job.namespace_id = :ns
      AND job.state = listed.state
      AND job.queue = delayed_queue.queue
      AND job.state IN ('scheduled', 'retry_wait')
    LIMIT :limit
  ) AS capped
) AS totals
UNION ALL
-- The delayed jobs that are due.
SELECT delayed_queue.queue, totals.state, 0, totals.oldest_ms, totals.due
FROM clock
CROSS JOIN delayed_queue
CROSS JOIN LATERAL (
  SELECT
    capped.state, count(*) AS due,
    clock.now - min(capped.run_at) FILTER (WHERE capped.partition_queue IS NULL) AS oldest_ms
  FROM (
    SELECT job.state, job.run_at, job.partition_queue
    FROM holdfast.job AS job
    WHERE job.namespace_id = :ns
      AND job.queue = delayed_queue.queue
      AND job.state IN ('scheduled', 'retry_wait')
      AND job.run_at <= clock.now
    ORDER BY job.run_at
    LIMIT :limit
  ) AS capped
  GROUP BY capped.state
) AS totals
UNION ALL
-- Jobs that wait for their parents.
SELECT waiting_queue.queue, 'waiting', totals.jobs, NULL, 0
FROM waiting_queue
CROSS JOIN LATERAL (
  SELECT count(*) AS jobs
  FROM (
    SELECT FROM holdfast.child AS child
    WHERE child.namespace_id = :ns AND child.queue = waiting_queue.queue
    LIMIT :limit
  ) AS capped
) AS totals
UNION ALL
-- Running jobs are always few, so they are counted in full.
SELECT queue, state, count(*), NULL, 0
FROM holdfast.job
WHERE namespace_id = :ns
  AND state = 'running'
  AND (:queues_json IS NULL OR queue IN (SELECT queue FROM requested_queue))
GROUP BY queue, state
UNION ALL
-- The rows of batch members say `queued`, and were counted as such.
SELECT queue, moved.state, moved.sign * count(*), NULL, 0
FROM batch_leased, (VALUES ('running', 1), ('queued', -1)) AS moved (state, sign)
WHERE :queues_json IS NULL OR queue IN (SELECT queue FROM requested_queue)
GROUP BY queue, moved.state, moved.sign
UNION ALL
-- Finished jobs.
SELECT queue, state, sum(jobs)::bigint, NULL, 0
FROM holdfast.counter
WHERE namespace_id = :ns
  AND (:queues_json IS NULL OR queue IN (SELECT queue FROM requested_queue))
GROUP BY queue, state
HAVING sum(jobs) <> 0

-- fragment: queued_jobs
-- Defines `queued`: the counts of ready jobs, their ages, and the same for parked jobs.
-- - The counts include the jobs in `batch_leased`, which `stats_count` subtracts. The ages do not.
-- - Each count has an ORDER BY so that the planner picks the intended index.
-- - The oldest job is the first job of some priority. After 100 priorities, the remaining jobs are scanned instead.
ready_queue AS MATERIALIZED (
  --@include queues_to_count(holdfast.job, state = 'queued' AND NOT parked)
),
parked_queue AS MATERIALIZED (
  --@include queues_to_count(holdfast.job, state = 'queued' AND parked)
),
-- The highest priorities among each queue's ready jobs, with one index lookup each.
priority_level (queue, priority, number) AS (
  SELECT ready_queue.queue, highest.priority, 1
  FROM ready_queue
  CROSS JOIN LATERAL (
    SELECT job.priority
    FROM holdfast.job AS job
    WHERE @is_ready_in(ready_queue.queue)
    ORDER BY job.priority DESC
    LIMIT 1
  ) AS highest
  UNION ALL
  SELECT priority_level.queue, next_lower.priority, priority_level.number + 1
  FROM priority_level
  CROSS JOIN LATERAL (
    SELECT job.priority
    FROM holdfast.job AS job
    WHERE @is_ready_in(priority_level.queue) AND job.priority < priority_level.priority
    ORDER BY job.priority DESC
    LIMIT 1
  ) AS next_lower
  WHERE priority_level.number <= 100
),
-- Counting per queue reads an unvacuumed page once for each queue with a job on it. If the combined limits reach ten
-- jobs per page, all queues are counted in one unordered pass (`unindexed`) instead.
strategy AS MATERIALIZED (
  SELECT :queues_json IS NULL AND count(queue) * :limit::numeric >= greatest(
    100000,
    10 * pg_relation_size('holdfast.job'::regclass) / 8192
  ) AS is_one_pass
  FROM ready_queue
),
-- A separate CTE, so that the server starts no parallel workers for it when it is unused.
one_pass AS MATERIALIZED (
  SELECT @unindexed(job.queue) AS queue, count(*) AS jobs
  FROM holdfast.job AS job
  WHERE :queues_json IS NULL
    AND job.namespace_id = :ns
    AND job.state = 'queued'
    AND NOT job.parked
  GROUP BY 1
),
queued AS (
  SELECT ready_queue.queue, totals.jobs, NULL::bigint AS oldest_ms
  FROM ready_queue
  CROSS JOIN LATERAL (
    SELECT count(*) AS jobs
    FROM (
      SELECT FROM holdfast.job AS job
      WHERE @is_ready_in(ready_queue.queue)
      ORDER BY job.priority DESC, job.run_at, job.seq
      LIMIT :limit + (SELECT count(*) FROM batch_leased)
    ) AS capped
  ) AS totals
  WHERE NOT (SELECT is_one_pass FROM strategy)
  UNION ALL
  SELECT queue, jobs, NULL
  FROM one_pass
  WHERE (SELECT is_one_pass FROM strategy)
  UNION ALL
  SELECT
    priority_level.queue, 0,
    clock.now - CASE
      WHEN priority_level.number <= 100 THEN (
        SELECT job.run_at
        FROM holdfast.job AS job
        WHERE @is_ready_in(priority_level.queue)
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
          WHERE @is_ready_in(priority_level.queue)
            AND job.priority <= priority_level.priority
            AND job.seq NOT IN (SELECT seq FROM batch_leased)
          ORDER BY job.priority DESC, job.run_at, job.seq
          LIMIT :limit
        ) AS capped
      )
    END
  FROM clock, priority_level
  UNION ALL
  SELECT parked_queue.queue, totals.jobs, clock.now - totals.run_at
  FROM clock, parked_queue
  CROSS JOIN LATERAL (
    SELECT count(*) AS jobs, min(capped.run_at) FILTER (WHERE capped.concurrency_key IS NOT NULL) AS run_at
    FROM (
      SELECT job.run_at, job.concurrency_key
      FROM holdfast.job AS job
      WHERE @is_parked_in(parked_queue.queue)
      ORDER BY job.concurrency_key, job.priority DESC, job.run_at, job.seq
      LIMIT :limit
    ) AS capped
  ) AS totals
)

-- fragment: queues_to_count(table, condition)
-- The requested queues, or else every queue that has a row that meets `condition`.
SELECT queue
FROM requested_queue
UNION ALL
SELECT queue
FROM (@scan_queues({table}, :queues_json IS NULL AND {condition})) AS found
