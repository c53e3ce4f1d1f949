-- Sequences, and the receipts of their enqueues.
--
-- The jobs with the same queue and key (the column `sequence`) run one at a time, in enqueue order (`seq`). Only the
-- first, the head, may run. The others are `waiting`. Every job is inserted as `waiting`. Advancing a sequence locks
-- its row and, if it has no head, releases the first job (see routines.sql).
--
-- The application's transaction may stay open for long, or have an old snapshot, so it never advances a sequence. It
-- defers that work by inserting a row in `sequence_deferred`, which becomes visible together with the job. The producer
-- advances the sequence after its commit. If it does not, the next claim or maintenance does.
--
-- A job that was moved to the front has a negative `position`. Such jobs come first, in the order of their positions.
--
-- A client (`sender`) numbers the jobs that it enqueues. Its receipt has the last number that a queue has accepted, so
-- that a resent enqueue cannot repeat a job that has since finished and been deleted.
--
-- `:input_rows` is the caller's batch as the table `input`: the columns of the `rows` header, and the row number `i`.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).
-- `@lookup(a, b)` means `a = b`, and makes the planner use an index on `a`.
-- `@unindexed(a)` means `a`, and keeps the planner from using an index on it.
-- DELETE has no LIMIT or SKIP LOCKED, so a subquery selects the rows by their address (`ctid`).

-- fragment: waits_in_sequence
-- Matches the waiting jobs of all sequences, for the statements in jobs/.
sequence IS NOT NULL AND state = 'waiting'

-- fragment: is_waiting_for_key
-- With `=` in place of BETWEEN, the planner could get the order from the primary key, and scan all jobs.
namespace_id = :ns AND queue = :queue AND sequence BETWEEN :key AND :key AND state = 'waiting'

-- fragment: holds_no_sequence(id)
(:state <> 'dlq' OR (SELECT 1 FROM holdfast.sequence WHERE namespace_id = :ns AND held_by = {id} LIMIT 1) IS NULL)

-- name: sequence_lock
-- Creates or locks sequences, in the same order as `sequence_advance`. Returns the dead letter that holds each.
--! rows: queue text, key text
INSERT INTO holdfast.sequence AS stored (namespace_id, queue, key)
SELECT :ns, queue, key
FROM :input_rows
ORDER BY queue COLLATE "C", key COLLATE "C"
ON CONFLICT (namespace_id, queue, key) DO UPDATE SET held_by = stored.held_by
RETURNING queue, key AS sequence, held_by AS id

-- name: sequence_find_hold
-- Returns the sequences that these dead letters hold.
--! rows: id text
SELECT held.queue, held.key AS sequence, input.id
FROM :input_rows
CROSS JOIN LATERAL (
  SELECT queue, key FROM holdfast.sequence WHERE namespace_id = :ns AND held_by = input.id LIMIT 1
) AS held

-- name: sequence_set_hold
-- Sets the dead letter that holds each sequence. NULL ends the hold. The caller has locked the sequences.
--! rows: queue text, key text, held_by text
INSERT INTO holdfast.sequence (namespace_id, queue, key, held_by)
SELECT :ns, queue, key, held_by
FROM :input_rows
ON CONFLICT (namespace_id, queue, key) DO UPDATE SET held_by = excluded.held_by

-- name: sequence_move
-- Places each job before all waiting jobs of its sequence, so the last row comes first. The caller has locked the jobs.
--! rows: id text, queue text, key text
UPDATE holdfast.job AS job
-- The array is built before the first write. A later lookup would have to skip the index entries of all moved jobs.
SET position = (ARRAY(
  SELECT coalesce((
    SELECT moved.position
    FROM holdfast.job AS moved
    WHERE moved.namespace_id = :ns AND moved.queue = input.queue AND moved.sequence = input.key AND moved.position < 0
    ORDER BY moved.position
    LIMIT 1
  ), 0) - input.i
  FROM :input_rows
  ORDER BY input.i
))[input.i]
FROM :input_rows
WHERE @job_by_id(input)

-- name: sequence_advance
-- Releases the first waiting job of each sequence that has no head. Returns the heads.
--! rows: queue text, key text
SELECT id, state FROM holdfast.sequence_advance(:ns, :queue, :key, @now_ms)

-- name: sequence_join
-- The same as `sequence_advance`, after an enqueue. It has its own name so that the application's transaction can skip
-- it, and because the two differ on SQLite.
--! rows: queue text, key text
SELECT id, state FROM holdfast.sequence_advance(:ns, :queue, :key, @now_ms)

-- name: sequence_take_deferred (PostgreSQL only)
-- Removes and returns the oldest deferred sequences of each queue. The same transaction must advance them.
--! rows: queue text, limit bigint
DELETE FROM holdfast.sequence_deferred
WHERE ctid = ANY (ARRAY(
  SELECT oldest.ctid
  FROM :input_rows
  CROSS JOIN LATERAL (
    SELECT ctid
    FROM holdfast.sequence_deferred AS deferred
    WHERE deferred.namespace_id = :ns AND deferred.queue = input.queue
      -- Skips a sequence that an open transaction has locked. Locking it here would break the lock order.
      AND ((
        SELECT xmax FROM holdfast.sequence WHERE namespace_id = :ns AND queue = deferred.queue AND key = deferred.key
      ) = ANY (ARRAY(SELECT pg_snapshot_xip(pg_current_snapshot())::xid))) IS NOT TRUE
    ORDER BY deferred.seq
    LIMIT input."limit" FOR UPDATE SKIP LOCKED
  ) AS oldest
))
RETURNING queue, key AS sequence

-- name: deferred_work (PostgreSQL only)
-- Finds both kinds of deferred work in one round trip: whether a deduplication key awaits an update (see
-- deduplication.sql), and the queues with deferred sequences, as a JSON array.
SELECT
  ((@first_deferred_key) IS NOT NULL)::integer AS has_keys,
  array_to_json(ARRAY(@scan_queues(holdfast.sequence_deferred, true)))::text AS sequence_queues

-- name: sequence_get
-- Returns a sequence's head, its first `limit` moved and other waiting jobs as JSON arrays, and how many jobs wait.
-- `waiting_ahead` counts those ahead of the job `id`, and is NULL unless that job waits in this sequence.
--! args: queue text, key text, limit bigint, id text
SELECT
  (
    SELECT coalesce(held_by, (SELECT job.id FROM holdfast.job AS job WHERE job.seq = sequence.head_seq))
    FROM holdfast.sequence AS sequence
    WHERE namespace_id = :ns AND queue = :queue AND key = :key
  ) AS head_id,
  array_to_json(ARRAY(
    SELECT id FROM holdfast.job WHERE @is_waiting_for_key AND position < 0 ORDER BY sequence, position LIMIT :limit
  ))::text AS moved_ids,
  array_to_json(ARRAY(
    SELECT id FROM holdfast.job WHERE @is_waiting_for_key AND coalesce(position, 0) >= 0
    ORDER BY sequence, seq LIMIT :limit
  ))::text AS waiting_ids,
  (SELECT count(*) FROM holdfast.job WHERE @is_waiting_for_key) AS waiting,
  (
    SELECT (
      SELECT count(*) FILTER (WHERE coalesce(position, seq) < coalesce(requested.position, requested.seq))
      FROM holdfast.job
      WHERE @is_waiting_for_key
    )
    FROM holdfast.job AS requested
    WHERE namespace_id = :ns AND id = :id AND queue = :queue AND sequence = :key AND @unindexed(state) = 'waiting'
  ) AS waiting_ahead

-- name: job_list_sequence
-- Lists one page of a sequence's unfinished jobs, newest first: its waiting jobs and its head.
--! reversible
--! args: queue text, key text, type text, states text, hint text, before bigint, floor bigint, limit bigint
SELECT @unfinished_columns, E'\\x' AS payload, NULL::text AS output
FROM holdfast.job AS job
WHERE seq = ANY (ARRAY(
    SELECT seq
    FROM (
      SELECT seq FROM holdfast.job WHERE @is_waiting_for_key
      UNION ALL
      SELECT head_seq FROM holdfast.sequence WHERE namespace_id = :ns AND queue = :queue AND key = :key
      -- Keeps the bounds of the page from selecting the primary key.
      OFFSET 0
    ) AS member
    WHERE @is_in_page
  ))
  AND @matches_filters
ORDER BY seq DESC
LIMIT :limit

-- name: archive_list_sequence
-- Lists one page of a sequence's archived jobs, newest first.
-- The queue and the namespace are hidden from the planner, so that it cannot choose to scan the queue's index.
--! reversible
--! args: queue text, key text, type text, states text, before bigint, floor bigint, limit bigint
SELECT @archived_columns, E'\\x' AS payload, NULL::text AS output
FROM holdfast.archive AS archive
WHERE sequence = :key
  AND namespace_id + 0 = :ns
  AND @unindexed(queue) = :queue
  AND @is_in_page
  AND (:type IS NULL OR type = :type)
  AND (:states IS NULL OR state IN (SELECT json_array_elements_text(:states::json)))
ORDER BY seq DESC
LIMIT :limit

-- name: archive_sequence_index
-- Returns a row if the whole archive is indexed by sequence. A large archive needs `holdfast migrate` for that.
SELECT :ns AS namespace_id
FROM pg_catalog.pg_index
WHERE indexrelid = to_regclass('holdfast.archive_sequence') AND indisvalid

-- name: enqueue_receipt_lock
-- Locks and returns a sender's receipts, so that a resend waits for the outcome of the first send. A missing receipt
-- is inserted with -1, which is below the number of any job.
--! rows: queue text, sender text
INSERT INTO holdfast.enqueue_receipt AS receipt (namespace_id, queue, sender, number, updated_at)
SELECT :ns, queue, sender, -1 AS number, @now_ms AS updated_at
FROM :input_rows
-- This update changes nothing, but locks and returns the existing row.
ON CONFLICT (sender, queue, namespace_id) DO UPDATE SET number = receipt.number
RETURNING queue, number

-- name: enqueue_receipt_set
-- Records the number of the last job that a sender has created in each queue. The caller has locked the receipts.
--! rows: queue text, sender text, number bigint
UPDATE holdfast.enqueue_receipt AS receipt
SET number = input.number, updated_at = @now_ms
FROM :input_rows
WHERE @lookup(receipt.sender, input.sender) AND @lookup(receipt.queue, input.queue) AND @in_namespace(receipt)

-- name: enqueue_receipt_prune
-- Deletes the receipts that have not changed for `keep_ms`.
--! args: keep_ms bigint, limit bigint
DELETE FROM holdfast.enqueue_receipt
WHERE ctid = ANY (ARRAY(
  SELECT ctid
  FROM holdfast.enqueue_receipt
  WHERE namespace_id = :ns AND updated_at <= (SELECT @now_ms - :keep_ms)
  ORDER BY updated_at
  LIMIT :limit
  FOR UPDATE SKIP LOCKED
))
