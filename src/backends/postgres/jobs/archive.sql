-- The archive of finished jobs, and its retention by age (`keep_until`) and by count.
--
-- A record is the row of one archived job. The table is partitioned by `expiry_day`:
-- - A daily partition has the records that expire on that day. Maintenance drops it whole.
-- - `archive_undated` has the records that are kept for less than two days, or have no expiry.
-- - `archive_rest`, the default partition, has the records whose own partition does not exist.
--
-- The rows of `counter` add up to the number of records per queue and state, so a deletion inserts a negative row.
--
-- A listing pages by `seq`, the enqueue order: it returns at most `limit` jobs with `floor` <= `seq` < `before`. The
-- header `reversible` also generates a variant that lists the oldest jobs first. `\x` is an empty payload.
--
-- `:input_rows` is the caller's batch as the table `input`: the columns of the `rows` header, and the row number `i`.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).
-- `@lookup(a, b)` means `a = b`, and `@unindexed(a)` means `a`. They only choose the index that the planner uses.

-- fragment: is_archived_job(id)
@in_namespace(archive) AND archive.id = {id}

-- name: archive_find
-- Returns the states of archived jobs.
--! rows: id text
SELECT archived.*
FROM :input_rows
CROSS JOIN LATERAL (
  SELECT id, state
  FROM holdfast.archive AS archive
  WHERE @is_archived_job(input.id)
  -- The limit forces one index lookup per id.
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
  SELECT @archived_columns, E'\\x' AS payload, NULL::text AS output
  FROM holdfast.archive AS archive
  WHERE archive.namespace_id = :ns
    AND archive.queue = queues.queue
    AND @is_in_page
    AND (:type IS NULL OR archive.type = :type)
    AND (:state IS NULL OR archive.state = :state)
  ORDER BY archive.seq DESC
  LIMIT :limit
) AS page
ORDER BY page.seq DESC
LIMIT :limit

-- fragment: matches_listing(request)
archive.seq < {request}.before
AND archive.seq >= {request}.floor
AND ({request}.type IS NULL OR archive.type = {request}.type)

-- fragment: has_unsuccessful_state(state)
-- The redundant test against `completed` lets the planner use the partial index of unsuccessful jobs.
archive.state = {state} AND archive.state <> 'completed'

-- fragment: newest_records(condition)
SELECT *
FROM holdfast.archive AS archive
WHERE archive.namespace_id = :ns AND {condition} AND @matches_listing(input)
  AND (input.hint IS NULL OR strpos(archive.metadata::text, input.hint) > 0)
ORDER BY archive.seq DESC
LIMIT input."limit"

-- name: archive_list_queue
-- Lists a queue's archived jobs. For a state other than `completed`, it scans the queue index or the state index,
-- whichever has fewer records according to the counters. `unindexed` rules out the other index.
--! reversible
--! rows: before bigint, type text, limit bigint, queue text, state text, floor bigint, hint text
WITH totals AS MATERIALIZED (
  SELECT queue, state, sum(jobs) AS jobs
  FROM holdfast.counter
  WHERE namespace_id = :ns
  GROUP BY queue, state
)
SELECT page.*
FROM :input_rows
CROSS JOIN LATERAL (
  SELECT input.state <> 'completed'
    AND (SELECT coalesce(sum(jobs), 0) FROM totals WHERE totals.state = input.state)
      < (SELECT coalesce(sum(jobs), 0) FROM totals WHERE totals.queue = input.queue) AS is_by_state
  -- Makes the planner evaluate the choice once, instead of copying it into both branches.
  OFFSET 0
) AS strategy
CROSS JOIN LATERAL (
  SELECT @archived_columns, E'\\x' AS payload, NULL::text AS output
  FROM (
    (@newest_records(NOT is_by_state AND queue = input.queue AND state = input.state))
    UNION ALL
    (@newest_records(is_by_state AND @unindexed(queue) = input.queue AND @has_unsuccessful_state(input.state)))
  ) AS archive
) AS page

-- name: archive_list_state
-- Lists one page of cancelled or dead-lettered jobs from all queues, newest first.
--! reversible
--! rows: before bigint, type text, limit bigint, state text, floor bigint
SELECT page.*
FROM :input_rows
CROSS JOIN LATERAL (
  SELECT @archived_columns, E'\\x' AS payload, NULL::text AS output
  FROM holdfast.archive AS archive
  WHERE archive.namespace_id = :ns
    AND @has_unsuccessful_state(input.state)
    AND @matches_listing(input)
  ORDER BY archive.seq DESC
  LIMIT input."limit"
) AS page

-- fragment: select_next_records(condition)
SELECT seq, id, queue, state, token, finished_at, created_at
FROM holdfast.archive
WHERE namespace_id = :ns AND {condition} AND seq > :after
ORDER BY seq
LIMIT :limit

-- name: archive_scan
-- Reads one page of records with their ages, oldest first, for removal by age. The caller filters the page, so the work
-- is bounded even if few records match. No index has both queue and state. For `completed`, the page therefore has all
-- states of the queue, since most records are completed. For any other state, it has that state in all queues.
--! args: queue text, state text, after bigint, limit bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
scanned AS (
  (@select_next_records(:state = 'completed' AND queue = :queue))
  UNION ALL
  (@select_next_records(:state <> 'completed' AND @has_unsuccessful_state(:state)))
)
SELECT seq, id, queue, state, token, clock.now - finished_at AS age_ms, clock.now - created_at AS enqueue_age_ms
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
-- Clears the token of an expired lease on an archived job. A late ack from its worker is then rejected, and is not
-- mistaken for the resend of an ack that succeeded.
--! rows: id text, token text
UPDATE holdfast.archive AS archive
SET token = NULL
FROM :input_rows
WHERE archive.token = input.token AND @archive_by_id(input)

-- fragment: deleted_columns
archive.seq, archive.namespace_id, archive.queue, archive.state, archive.id, archive.idempotency_key

-- fragment: clean_up_deleted
-- For the records in the CTE `deleted`: deletes their live output (chunks), decrements the counters and frees their
-- idempotency keys.
-- `orphaned` lists the records that have live output, and `deleted_chunks` deletes it (see live-output.sql).
--@include orphan_chunks,
--@include delete_chunks,
counter_changes AS (
  INSERT INTO holdfast.counter (namespace_id, queue, state, jobs)
  SELECT namespace_id, queue, state, -count(*)
  FROM deleted
  GROUP BY namespace_id, queue, state
),
-- A key that another session has locked remains. The next enqueue with that key frees it.
freed_keys AS (
  DELETE FROM holdfast.key AS key
  USING deleted
  WHERE @lookup(key.namespace_id, deleted.namespace_id)
    AND key.queue = deleted.queue
    AND key.key = deleted.idempotency_key
    AND key.id = deleted.id
    AND EXISTS (
      SELECT FROM holdfast.key AS free WHERE free.ctid = key.ctid AND free.id = deleted.id FOR UPDATE SKIP LOCKED
    )
)

-- name: archive_remove
-- Deletes archived jobs, decrements the counters and frees the jobs' idempotency keys.
--! rows: id text
WITH deleted AS (
  DELETE FROM holdfast.archive AS archive
  USING :input_rows
  -- The first condition is always true. It only keeps the planner from scanning a whole index.
  WHERE @no_index_only_scan(archive) AND @archive_by_id(input)
  RETURNING @deleted_columns, input.i
),
--@include clean_up_deleted
SELECT i
FROM deleted

-- fragment: has_undated_partition
-- `to_regclass` returns NULL for a table that does not exist.
to_regclass('holdfast.archive_undated') IS NOT NULL

-- name: archive_prune
-- Deletes up to `limit` expired records from `archive_undated` and then `archive_rest`, and returns a row for each.
-- DELETE has no LIMIT, so subqueries select the rows by their address (`ctid`).
--
-- `archive_undated` may not exist yet, so it is addressed as `archive` with the day -1. While it is missing, that
-- day maps to `archive_rest`. `has_undated_partition` then skips both the DELETE's scan and that of its subquery.
--! args: limit bigint, until bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
deleted_undated AS (
  DELETE FROM holdfast.archive AS archive
  WHERE @has_undated_partition
    AND archive.expiry_day = -1
    AND archive.ctid = ANY (ARRAY(
      SELECT expired.ctid
      FROM holdfast.archive AS expired
      WHERE @has_undated_partition
        AND expired.expiry_day = -1
        AND expired.namespace_id = :ns
        AND expired.keep_until <= (SELECT least(now, :until) FROM clock)
      ORDER BY expired.keep_until
      LIMIT :limit
      FOR UPDATE SKIP LOCKED
    ))
  RETURNING @deleted_columns
),
deleted_rest AS (
  DELETE FROM holdfast.archive_rest AS archive
  WHERE archive.ctid = ANY (ARRAY(
    SELECT expired.ctid
    FROM holdfast.archive_rest AS expired
    WHERE expired.namespace_id = :ns
      AND expired.keep_until <= (SELECT least(now, :until) FROM clock)
    ORDER BY expired.keep_until
    LIMIT :limit - (SELECT count(*) FROM deleted_undated)
    FOR UPDATE SKIP LOCKED
  ))
  RETURNING @deleted_columns
),
deleted AS (SELECT * FROM deleted_undated UNION ALL SELECT * FROM deleted_rest),
--@include clean_up_deleted
SELECT 1
FROM deleted

-- fragment: has_queue_and_state(table)
{table}.namespace_id = :ns AND {table}.queue = :queue AND {table}.state = :state

-- name: archive_surplus
-- Returns the sequence number of the archived job that has `count` later jobs in its queue and state. The
-- counters avoid the scan if the count is not exceeded.
--! args: queue text, state text, count bigint
SELECT archived.seq
FROM holdfast.archive AS archived
WHERE @has_queue_and_state(archived)
  AND (SELECT sum(jobs) FROM holdfast.counter WHERE @has_queue_and_state(counter)) > :count
ORDER BY archived.seq DESC
LIMIT 1 OFFSET :count

-- name: archive_times
-- Reads the times that retention depends on, for one page of a queue and state. A pinned job's expiry is in `parent`.
--! args: queue text, state text, after bigint, limit bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
SELECT archived.seq, archived.created_at, archived.finished_at, (SELECT now FROM clock) AS now,
  coalesce(archived.keep_until, parent.keep_until) AS keep_until,
  CASE WHEN parent.id IS NULL THEN 0 ELSE 1 END AS is_pinned,
  CASE WHEN @holds_no_sequence(archived.id) THEN 0 ELSE 1 END AS is_holding
FROM (
  SELECT id, seq, created_at, finished_at, keep_until
  FROM holdfast.archive AS archive
  WHERE @has_queue_and_state(archive) AND archive.seq > :after
  ORDER BY archive.seq
  LIMIT :limit
) AS archived
LEFT JOIN LATERAL (
  SELECT pinned.id, pinned.keep_until
  FROM holdfast.parent AS pinned
  WHERE archived.keep_until IS NULL AND @has_queue_and_state(pinned) AND pinned.seq = archived.seq
  LIMIT 1
) AS parent ON true
ORDER BY archived.seq

-- fragment: is_surplus(table)
-- Whether a job is no later in finish order than the cutoff, and has a type that the count may delete. `finishOrder`
-- explains the rule for future times.
(CASE WHEN {table}.finished_at > @now_ms + :set_back_ms THEN 0 ELSE {table}.finished_at END, {table}.seq)
  <= (:cutoff_at, :cutoff_seq)
  AND (:types IS NULL OR {table}.type IN (SELECT json_array_elements_text(:types::json)))

-- name: archive_trim
-- Deletes the archived jobs that are over the retention count, with `after` < `seq` <= `last`. Concurrent runs are
-- safe, because each deletes only jobs that finished before all retained ones.
--! args: queue text, state text, last bigint, limit bigint, after bigint
--! args: cutoff_at bigint, cutoff_seq bigint, set_back_ms bigint, types text
-- A pinned parent is a job that is retained because other jobs depend on it. Step 1 only marks those as expired, and
-- makes their next retention check due.
WITH expired_parents AS (
  UPDATE holdfast.parent AS parent
  SET keep_until = clock.now, check_at = clock.now
  FROM (SELECT @now_ms AS now) AS clock
  CROSS JOIN LATERAL (
    SELECT pinned.id
    FROM holdfast.parent AS pinned
    WHERE @has_queue_and_state(pinned)
      AND pinned.seq <= :last
      AND (SELECT @is_surplus(archive) FROM holdfast.archive AS archive WHERE @archive_by_id(pinned) LIMIT 1)
      AND @holds_no_sequence(pinned.id)
      AND (pinned.keep_until IS NULL OR pinned.keep_until > clock.now)
    ORDER BY pinned.seq
    LIMIT :limit
  ) AS surplus_parent
  WHERE @parent_by_id(surplus_parent)
),
-- Step 2: lock and delete the surplus jobs that are not pinned.
picked AS MATERIALIZED (
  SELECT surplus.namespace_id, surplus.queue, surplus.seq
  FROM holdfast.archive AS surplus
  WHERE @has_queue_and_state(surplus)
    AND surplus.seq > :after
    AND surplus.seq <= :last
    AND @is_surplus(surplus)
    AND @holds_no_sequence(surplus.id)
    AND @has_no_row(parent, seq, @has_queue_and_state(parent) AND parent.seq = surplus.seq)
  ORDER BY surplus.seq
  LIMIT :limit
  FOR UPDATE SKIP LOCKED
),
deleted AS (
  DELETE FROM holdfast.archive AS archive
  USING picked
  WHERE @lookup(archive.namespace_id, picked.namespace_id) AND archive.queue = picked.queue
    AND archive.seq = picked.seq
  RETURNING @deleted_columns
),
--@include clean_up_deleted
SELECT seq
FROM deleted

-- name: archive_lock
-- Locks archived jobs and returns their states. Skips the jobs that another session has locked.
--! rows: id text
SELECT archive.id, archive.state
FROM :input_rows
JOIN holdfast.archive AS archive ON @archive_by_id(input)
FOR UPDATE OF archive SKIP LOCKED

-- name: archive_expire
-- Ends the retention period of archived jobs that are not pinned.
--! rows: id text
UPDATE holdfast.archive AS archive
SET
  keep_until = archive.finished_at,
  -- `archive_prune` does not read the daily partitions.
  expiry_day = @no_expiry_day
FROM :input_rows
WHERE @archive_by_id(input)
  AND @has_no_row(parent, state, parent.namespace_id = :ns AND parent.id = input.id)

-- name: output_drop
-- Clears the outputs whose retention (`output_until`) has expired. The archived jobs remain.
--! args: limit bigint, until bigint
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
    AND expired.output_until <= (SELECT least(now, :until) FROM clock)
  ORDER BY expired.output_until
  LIMIT :limit
  FOR UPDATE SKIP LOCKED
) AS due
-- Skips an output that a concurrent run has cleared. `+ 0` makes the planner find the record by its id, and not in the
-- index of expiring outputs.
WHERE archive.output_until + 0 IS NOT NULL AND @archive_by_id(due)

-- fragment: no_expiry_day
-- The partition key of a record outside the daily partitions. Day -1 is `archive_undated`. Day 0 has no partition, so
-- until the table owner has created `archive_undated`, the record goes to `archive_rest`.
CASE WHEN to_regclass('holdfast.archive_undated') IS NULL THEN 0 ELSE -1 END
