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
--! args: queues_json text, limit bigint
WITH RECURSIVE clock AS MATERIALIZED (SELECT @now_ms AS now),
requested_queue AS MATERIALIZED (
  SELECT value COLLATE "C" AS queue
  FROM json_array_elements_text(:queues_json::json) AS queue_name (value)
),
-- Each `_queue` CTE lists the queues in which to count one kind of job.
delayed_queue AS MATERIALIZED (@queues_to_count(holdfast.job, state IN ('scheduled', 'retry_wait'))),
waiting_queue AS MATERIALIZED (@queues_to_count(holdfast.child, true)),
sequence_queue AS MATERIALIZED (@queues_to_count(holdfast.job, @waits_in_sequence)),
ready_queue AS MATERIALIZED (@queues_to_count(holdfast.job, state = 'queued' AND NOT parked)),
parked_queue AS MATERIALIZED (@queues_to_count(holdfast.job, state = 'queued' AND parked)),
priority_level (queue, priority, number) AS (
  -- Numbers the priorities of each queue's ready jobs from the highest down, with one index lookup each. It stops at
  -- level 101.
  SELECT ready_queue.queue, highest.priority, 1
  FROM ready_queue
  CROSS JOIN LATERAL (@top_priority(ready_queue.queue, true)) AS highest
  UNION ALL
  SELECT priority_level.queue, next_lower.priority, priority_level.number + 1
  FROM priority_level
  CROSS JOIN LATERAL (@top_priority(priority_level.queue, job.priority < priority_level.priority)) AS next_lower
  WHERE priority_level.number <= 100
),
strategy AS MATERIALIZED (
  -- Counting queue by queue can read a page once for each queue with a job on it. One pass over all queues is cheaper
  -- if the limits of all queues add up to at least 100,000 jobs, and to ten jobs per page (8,192 bytes) of the table.
  SELECT :queues_json IS NULL AND count(queue) * :limit::numeric >= greatest(
    100000,
    10 * pg_relation_size('holdfast.job'::regclass) / 8192
  ) AS is_one_pass
  FROM ready_queue
),
-- Materialized, so that the server starts no parallel workers for it when it is unused.
one_pass AS MATERIALIZED (
  -- `unindexed` keeps the planner from reading the jobs queue by queue to group them.
  SELECT @unindexed(job.queue) AS queue, count(*) AS jobs
  FROM holdfast.job AS job
  WHERE :queues_json IS NULL AND job.namespace_id = :ns AND job.state = 'queued' AND NOT job.parked
  GROUP BY 1
)
-- Counts the ready jobs queue by queue. ORDER BY selects the index of ready jobs.
SELECT ready_queue.queue, 'queued' AS state, totals.jobs, NULL::bigint AS oldest_ms, 0::bigint AS due
FROM ready_queue
CROSS JOIN LATERAL (
  SELECT count(*) AS jobs
  FROM (
    SELECT FROM holdfast.job AS job
    WHERE @is_ready_in(ready_queue.queue)
    ORDER BY @claim_order
    LIMIT :limit
  ) AS capped
) AS totals
WHERE NOT (SELECT is_one_pass FROM strategy)
UNION ALL
-- Or all queues at once, if `strategy` chose that.
SELECT queue, 'queued', jobs, NULL AS oldest_ms, 0 AS due
FROM one_pass
WHERE (SELECT is_one_pass FROM strategy)
UNION ALL
-- Ready jobs are indexed by priority and then by time, so the oldest job is the first job of some priority. Level 101
-- stands for all remaining priorities, whose jobs are scanned instead.
SELECT
  queue, 'queued', 0 AS jobs,
  clock.now - CASE
    WHEN number <= 100 THEN (
      SELECT job.run_at
      FROM holdfast.job AS job
      WHERE @is_ready_in(priority_level.queue) AND job.priority = priority_level.priority
      ORDER BY job.run_at
      LIMIT 1
    )
    ELSE (
      -- The earliest run time among the first `limit` jobs of this priority and all lower ones.
      SELECT min(capped.run_at)
      FROM (
        SELECT job.run_at
        FROM holdfast.job AS job
        WHERE @is_ready_in(priority_level.queue) AND job.priority <= priority_level.priority
        ORDER BY @claim_order
        LIMIT :limit
      ) AS capped
    )
  END AS oldest_ms,
  0 AS due
FROM clock, priority_level
UNION ALL
-- The filter leaves topic jobs out of the age. They are the only parked jobs without a concurrency key.
SELECT parked_queue.queue, 'queued', totals.jobs, clock.now - totals.run_at AS oldest_ms, 0 AS due
FROM clock, parked_queue
CROSS JOIN LATERAL (
  SELECT count(*) AS jobs, min(capped.run_at) FILTER (WHERE capped.concurrency_key IS NOT NULL) AS run_at
  FROM (
    SELECT job.run_at, job.concurrency_key
    FROM holdfast.job AS job
    WHERE @is_parked_in(parked_queue.queue)
    ORDER BY job.concurrency_key, @claim_order
    LIMIT :limit
  ) AS capped
) AS totals
UNION ALL
SELECT delayed_queue.queue, listed.state, totals.jobs, NULL AS oldest_ms, 0 AS due
FROM delayed_queue
CROSS JOIN unnest(ARRAY['scheduled', 'retry_wait']) AS listed (state)
CROSS JOIN LATERAL (
  SELECT count(*) AS jobs
  FROM (
    SELECT FROM holdfast.job AS job
    WHERE @is_delayed_in(delayed_queue.queue) AND job.state = listed.state
    LIMIT :limit
  ) AS capped
) AS totals
UNION ALL
-- Adds `due` and `oldest_ms` for the delayed jobs whose time has come. The previous branch has already counted them.
SELECT delayed_queue.queue, totals.state, 0 AS jobs, totals.oldest_ms, totals.due
FROM clock
CROSS JOIN delayed_queue
CROSS JOIN LATERAL (
  SELECT job.state, count(*) AS due, clock.now - min(job.run_at) FILTER (WHERE NOT @is_topic_job) AS oldest_ms
  FROM (
    SELECT job.state, job.run_at, job.partition_queue
    FROM holdfast.job AS job
    WHERE @is_delayed_in(delayed_queue.queue) AND job.run_at <= clock.now
    ORDER BY job.run_at
    LIMIT :limit
  ) AS job
  GROUP BY job.state
) AS totals
UNION ALL
-- Jobs that wait for their parents. Each has a row in `child`.
SELECT waiting_queue.queue, 'waiting', totals.jobs, NULL AS oldest_ms, 0 AS due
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
-- Jobs that wait for an earlier job with the same sequence key. ORDER BY selects the index of those jobs.
SELECT sequence_queue.queue, 'waiting', totals.jobs, NULL AS oldest_ms, 0 AS due
FROM sequence_queue
CROSS JOIN LATERAL (
  SELECT count(*) AS jobs
  FROM (
    SELECT FROM holdfast.job AS job
    WHERE namespace_id = :ns AND queue = sequence_queue.queue AND @waits_in_sequence
    ORDER BY sequence
    LIMIT :limit
  ) AS capped
) AS totals
UNION ALL
-- Running jobs are always few, so they are counted in full.
SELECT queue, state, count(*), NULL AS oldest_ms, 0 AS due
FROM holdfast.job
WHERE namespace_id = :ns AND state = 'running' AND @is_requested_queue
GROUP BY queue, state
UNION ALL
-- The dead letters that list a replay. The condition is that of the index `archive_replayed`. Until a large archive has
-- that index, counting would read every dead letter, so all count as open.
SELECT dead_queue.queue, 'replayed', totals.jobs, NULL AS oldest_ms, 0 AS due
FROM (
  SELECT queue
  FROM holdfast.counter
  WHERE namespace_id = :ns AND state = 'dlq' AND @is_requested_queue
  GROUP BY queue
  HAVING sum(jobs) > 0
) AS dead_queue
CROSS JOIN LATERAL (
  SELECT count(*) AS jobs
  FROM (
    SELECT FROM holdfast.archive
    WHERE namespace_id = :ns AND queue = dead_queue.queue AND state = 'dlq'
      AND steps::text LIKE ANY (ARRAY['%"key":">%', '%"key": ">%', '%"key" : ">%'])
    LIMIT :limit - 1
  ) AS capped
) AS totals
WHERE EXISTS (SELECT FROM pg_catalog.pg_index WHERE indexrelid = to_regclass('holdfast.archive_replayed') AND indisvalid)
UNION ALL
-- The rows of `counter` add up to the number of archived jobs.
SELECT queue, state, sum(jobs)::bigint, NULL AS oldest_ms, 0 AS due
FROM holdfast.counter
WHERE namespace_id = :ns AND @is_requested_queue
GROUP BY queue, state
HAVING sum(jobs) <> 0

-- fragment: queues_to_count(table, condition)
-- The requested queues, or else every queue that has a row that meets `condition`.
SELECT queue
FROM requested_queue
UNION ALL
SELECT queue
FROM (@scan_queues({table}, :queues_json IS NULL AND {condition})) AS found

-- fragment: is_requested_queue
(:queues_json IS NULL OR queue IN (SELECT queue FROM requested_queue))

-- fragment: top_priority(queue, condition)
SELECT job.priority
FROM holdfast.job AS job
WHERE @is_ready_in({queue}) AND {condition}
ORDER BY job.priority DESC
LIMIT 1
