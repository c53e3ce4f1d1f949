-- The archive of finished jobs, and its retention by age (`keep_until`) and by count.
--
-- A listing pages by `seq`, the enqueue order: it returns at most `limit` jobs with `floor` <= `seq` < `before`.
-- The table is partitioned by the day on which a record expires. `counter` has its size per queue and state, as rows of
-- changes that a reader sums.
--
-- Listings return the empty value, `\x`, in place of the payload. The header `reversible` also generates a variant that
-- lists the oldest jobs first. `+ 0` on a column stops the planner from choosing an index for it. `i` is the 1-based
-- position of an input row. Some writes return it for each row they changed. `0 AS now` stands in for the store's time
-- where the caller does not need it.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: archive_find
-- Returns the states of archived jobs. The lateral subquery with LIMIT forces one index lookup per id.
--! rows: id text
SELECT archived.*
FROM unnest(:id) AS input (id)
CROSS JOIN LATERAL (
  SELECT archive.id, archive.state
  FROM holdfast.archive AS archive
  WHERE archive.namespace_id + 0 = :ns AND archive.id = input.id
  LIMIT 1
) AS archived

-- name: archive_list
-- Lists one page of archived jobs from all queues, newest first, without payloads or outputs. Skips from queue to queue
-- in the index and merges the newest records of each, which avoids sorting the whole archive.
--! reversible
--! args: before bigint, type text, limit bigint, state text, floor bigint
SELECT page.*
FROM (@scan_queues(holdfast.archive, true)) AS queues
CROSS JOIN LATERAL (
  --@include select_archived,
    E'\\x' AS payload, NULL::text AS output
  FROM holdfast.archive AS archive
  WHERE archive.namespace_id = :ns
    AND archive.queue = queues.queue
    AND archive.seq < :before
    AND archive.seq >= :floor
    AND (:type IS NULL OR archive.type = :type)
    AND (:state IS NULL OR archive.state = :state)
  ORDER BY archive.seq DESC
  LIMIT :limit
) AS page
ORDER BY page.seq DESC
LIMIT :limit

-- name: archive_list_queue
-- Lists a queue's archived jobs. For a state other than `completed`, it scans the queue index or the state index,
-- whichever has fewer records according to the counters. `unindexed` rules out the other index.
--! reversible
--! rows: before bigint, type text, limit bigint, queue text, state text, floor bigint
WITH totals AS MATERIALIZED (
  SELECT queue, state, sum(jobs) AS jobs
  FROM holdfast.counter
  WHERE namespace_id = :ns
  GROUP BY queue, state
)
SELECT page.*
FROM unnest(:rows) AS input (before, type, "limit", queue, state, floor)
CROSS JOIN LATERAL (
  SELECT input.state <> 'completed' AND (
    SELECT coalesce(sum(jobs), 0)
    FROM totals
    WHERE totals.state = input.state
  ) < (
    SELECT coalesce(sum(jobs), 0)
    FROM totals
    WHERE totals.queue = input.queue
  ) AS is_by_state
  OFFSET 0
) AS strategy
CROSS JOIN LATERAL (
  --@include select_archived,
    E'\\x' AS payload, NULL::text AS output
  FROM (
    (
      SELECT *
      FROM holdfast.archive AS archive
      WHERE NOT strategy.is_by_state
        AND archive.namespace_id = :ns
        AND archive.queue = input.queue
        AND archive.state = input.state
        AND archive.seq < input.before
        AND archive.seq >= input.floor
        AND (input.type IS NULL OR archive.type = input.type)
      ORDER BY archive.seq DESC
      LIMIT input."limit"
    )
    UNION ALL
    (
      SELECT *
      FROM holdfast.archive AS archive
      WHERE strategy.is_by_state
        AND archive.namespace_id = :ns
        AND @unindexed(archive.queue) = input.queue
        AND archive.state = input.state
        AND archive.state <> 'completed'
        AND archive.seq < input.before
        AND archive.seq >= input.floor
        AND (input.type IS NULL OR archive.type = input.type)
      ORDER BY archive.seq DESC
      LIMIT input."limit"
    )
  ) AS archive
) AS page

-- name: archive_list_state
-- Lists one page of cancelled or dead-lettered jobs from all queues, newest first. The redundant test against
-- `completed` lets the planner use the partial index of unsuccessful jobs.
--! reversible
--! rows: before bigint, type text, limit bigint, state text, floor bigint
SELECT page.*
FROM unnest(:rows) AS input (before, type, "limit", state, floor)
CROSS JOIN LATERAL (
  --@include select_archived,
    E'\\x' AS payload, NULL::text AS output
  FROM holdfast.archive AS archive
  WHERE archive.namespace_id = :ns
    AND archive.state = input.state
    AND archive.state <> 'completed'
    AND archive.seq < input.before
    AND archive.seq >= input.floor
    AND (input.type IS NULL OR archive.type = input.type)
  ORDER BY archive.seq DESC
  LIMIT input."limit"
) AS page

-- name: archive_scan
-- Reads one page in index order, which bounds the work even if few records match the caller's filter. For `completed`,
-- it reads all states of the queue, since most records are completed. For any other state, it reads all queues.
--! args: queue text, state text, after bigint, limit bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
scanned AS (
  (
    SELECT seq, id, queue, state, token, finished_at, created_at
    FROM holdfast.archive
    WHERE :state = 'completed' AND namespace_id = :ns AND queue = :queue AND seq > :after
    ORDER BY seq
    LIMIT :limit
  )
  UNION ALL
  (
    SELECT seq, id, queue, state, token, finished_at, created_at
    FROM holdfast.archive
    WHERE :state <> 'completed'
      AND namespace_id = :ns
      AND state = :state
      AND state <> 'completed'
      AND seq > :after
    ORDER BY seq
    LIMIT :limit
  )
)
SELECT seq, id, queue, state, token, clock.now - finished_at AS age_ms, clock.now - created_at AS enqueued_ms
FROM scanned, clock
ORDER BY seq

-- name: archive_queues
-- Lists the queues that have archived jobs, using the small counter table.
SELECT queue
FROM holdfast.counter
WHERE namespace_id = :ns
GROUP BY queue
HAVING sum(jobs) > 0
ORDER BY queue

-- name: archive_clear_token
-- Clears the token of a reaped lease on an archived job, so that a late ack is not mistaken for a resend.
--! rows: id text, token text
UPDATE holdfast.archive AS archive
SET token = NULL
FROM unnest(:rows) AS input (id, token)
WHERE archive.token = input.token AND @archive_by_id

-- name: archive_remove
-- Deletes archived jobs, decrements the counters and frees the jobs' idempotency keys.
--! rows: id text
WITH deleted AS (
  DELETE FROM holdfast.archive AS archive
  USING unnest(:id) WITH ORDINALITY AS input (id, i)
  WHERE archive.state <> '' AND @archive_by_id
  RETURNING
    archive.seq, archive.namespace_id, archive.queue, archive.state, archive.id, archive.idempotency_key, input.i
),
--@include orphan_chunks,
--@include delete_chunks,
--@include uncount_archived
SELECT i, 0 AS now
FROM deleted

-- name: archive_prune
-- Deletes expired records from `archive_undated` and `archive_rest`. Daily partitions are dropped whole instead. The
-- `to_regclass` check avoids a scan of `archive_rest` when `archive_undated` does not exist.
--! args: limit bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
deleted_undated AS (
  DELETE FROM holdfast.archive AS archive
  WHERE to_regclass('holdfast.archive_undated') IS NOT NULL
    AND archive.expiry_day = -1
    AND archive.ctid = ANY (ARRAY(
      SELECT expired.ctid
      FROM holdfast.archive AS expired
      WHERE to_regclass('holdfast.archive_undated') IS NOT NULL
        AND expired.expiry_day = -1
        AND expired.namespace_id = :ns
        AND expired.keep_until <= (SELECT now FROM clock)
      ORDER BY expired.keep_until
      LIMIT :limit
      FOR UPDATE SKIP LOCKED
    ))
  RETURNING archive.seq, archive.namespace_id, archive.queue, archive.state, archive.id, archive.idempotency_key
),
deleted_rest AS (
  DELETE FROM holdfast.archive_rest AS archive
  WHERE archive.ctid = ANY (ARRAY(
    SELECT expired.ctid
    FROM holdfast.archive_rest AS expired
    WHERE expired.namespace_id = :ns
      AND expired.keep_until <= (SELECT now FROM clock)
    ORDER BY expired.keep_until
    LIMIT :limit - (SELECT count(*) FROM deleted_undated)
    FOR UPDATE SKIP LOCKED
  ))
  RETURNING archive.seq, archive.namespace_id, archive.queue, archive.state, archive.id, archive.idempotency_key
),
deleted AS (
  SELECT *
  FROM deleted_undated
  UNION ALL
  SELECT *
  FROM deleted_rest
),
--@include orphan_chunks,
--@include delete_chunks,
--@include uncount_archived
SELECT 1
FROM deleted

-- name: archive_surplus
-- Returns the sequence number of the newest archived job that is over the retention count of its queue and state. The
-- counters avoid the scan if the count is not exceeded.
--! args: queue text, state text, count bigint
SELECT archived.seq
FROM holdfast.archive AS archived
WHERE archived.namespace_id = :ns
  AND archived.queue = :queue
  AND archived.state = :state
  AND (SELECT sum(jobs) FROM holdfast.counter WHERE namespace_id = :ns AND queue = :queue AND state = :state) > :count
ORDER BY archived.seq DESC
LIMIT 1 OFFSET :count

-- name: archive_trim
-- Deletes the archived jobs that are over the retention count, up to sequence number `last`. Concurrent runs are safe,
-- because each deletes only jobs older than all retained ones.
--! args: queue text, state text, last bigint, limit bigint, after bigint
-- A pinned parent is a job that is retained for its children. It is not deleted here, but its next retention check is
-- made due.
WITH expired_parents AS (
  UPDATE holdfast.parent AS parent
  SET keep_until = clock.now, check_at = clock.now
  FROM (SELECT @now_ms AS now) AS clock
  CROSS JOIN LATERAL (
    SELECT pinned.id
    FROM holdfast.parent AS pinned
    WHERE pinned.namespace_id = :ns
      AND pinned.queue = :queue
      AND pinned.state = :state
      AND pinned.seq <= :last
      AND (pinned.keep_until IS NULL OR pinned.keep_until > clock.now)
    ORDER BY pinned.seq
    LIMIT :limit
  ) AS input
  WHERE @parent_by_id
),
picked AS MATERIALIZED (
  SELECT surplus.namespace_id, surplus.queue, surplus.seq
  FROM holdfast.archive AS surplus
  WHERE surplus.namespace_id = :ns
    AND surplus.queue = :queue
    AND surplus.state = :state
    AND surplus.seq > :after
    AND surplus.seq <= :last
    AND (
      SELECT parent.seq
      FROM holdfast.parent AS parent
      WHERE parent.namespace_id = :ns
        AND parent.queue = :queue
        AND parent.state = :state
        AND parent.seq = surplus.seq
      LIMIT 1
    ) IS NULL
  ORDER BY surplus.seq
  LIMIT :limit
  FOR UPDATE SKIP LOCKED
),
deleted AS (
  DELETE FROM holdfast.archive AS archive
  USING picked
  WHERE archive.namespace_id = ANY (ARRAY[picked.namespace_id]) AND archive.queue = picked.queue
    AND archive.seq = picked.seq
  RETURNING archive.seq, archive.namespace_id, archive.queue, archive.state, archive.id, archive.idempotency_key
),
--@include orphan_chunks,
--@include delete_chunks,
--@include uncount_archived
SELECT seq
FROM deleted

-- name: output_drop
-- Clears the outputs whose retention (`output_until`) has expired. The archived jobs remain.
--! args: limit bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
UPDATE holdfast.archive AS archive
SET
  output = NULL,
  output_bytes = NULL,
  output_until = NULL
FROM (
  SELECT expired.id
  FROM holdfast.archive AS expired
  WHERE expired.namespace_id = :ns
    AND expired.output_until <= (SELECT now FROM clock)
  ORDER BY expired.output_until
  LIMIT :limit
) AS input
WHERE archive.output_until + 0 IS NOT NULL AND @archive_by_id
RETURNING 1

-- fragment: uncount_archived
-- Decrements the counters and frees the idempotency keys of the archive records in `deleted`.
counter_changes AS (
  INSERT INTO holdfast.counter (namespace_id, queue, state, jobs)
  SELECT namespace_id, queue, state, -count(*)
  FROM deleted
  GROUP BY 1, 2, 3
),
freed_keys AS (
  DELETE FROM holdfast.key AS key
  USING deleted
  WHERE key.namespace_id = ANY (ARRAY[deleted.namespace_id])
    AND key.queue = deleted.queue
    AND key.key = deleted.idempotency_key
    AND key.id = deleted.id
)

-- fragment: archived_job(id)
-- Ends a subquery that reads one archived job. The LIMIT forces one index lookup per id.
holdfast.archive AS archive WHERE @in_namespace(archive) AND archive.id = {id} LIMIT 1

-- fragment: expiry_day(now, keep_ms)
-- The partition key of a new record. Retention of two days or more is rounded to the day, so that whole partitions can
-- be dropped. Shorter retention is exact to the millisecond.
CASE WHEN {keep_ms} >= 2 * 86400000 THEN ({now} + {keep_ms}) / 86400000 ELSE (SELECT @no_expiry_day) END

-- fragment: no_expiry_day
-- The partition key of a record outside the daily partitions: -1 once the table owner has created `archive_undated`.
CASE WHEN to_regclass('holdfast.archive_undated') IS NULL THEN 0 ELSE -1 END
