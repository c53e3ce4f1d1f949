-- Sequences, and the receipts of their enqueues.
--
-- The jobs with the same queue and key (the column `sequence`) run one at a time, in enqueue order (`seq`). Only the
-- first, the head, may run. The others are `waiting`. A sequence has no row of its own, unless a dead letter holds it.
--
-- A job that was moved to the front has a negative `position`. Such jobs come first, in the order of their positions.
--
-- A client (`sender`) numbers the jobs that it enqueues. Its receipt has the last number that a queue has accepted, so
-- that a resent enqueue cannot repeat a job that has since finished and been deleted.
--
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).
-- `--! positional` binds the parameters by position, which is faster.

-- fragment: waits_in_sequence
-- Matches the waiting jobs of all sequences, for the statements in jobs/.
sequence IS NOT NULL AND state = 'waiting'

-- fragment: is_waiting_in(namespace, queue, key)
namespace_id = {namespace} AND queue = {queue} AND sequence = {key} AND state = 'waiting'

-- fragment: is_head_of(namespace, queue, key)
namespace_id = {namespace} AND queue = {queue} AND sequence = {key} AND state <> 'waiting'

-- fragment: select_holder(namespace, queue, key)
SELECT held_by FROM holdfast_sequence_hold WHERE namespace_id = {namespace} AND queue = {queue} AND key = {key}

-- fragment: holds_no_sequence(id)
(:state <> 'dlq' OR NOT EXISTS (SELECT 1 FROM holdfast_sequence_hold WHERE namespace_id = :ns AND held_by = {id}))

-- name: sequence_lock
-- Returns the dead letter that holds a sequence. It needs no lock, because SQLite has a single writer.
SELECT queue, key AS sequence, held_by AS id
FROM holdfast_sequence_hold
WHERE namespace_id = :ns AND queue = :queue AND key = :key

-- name: sequence_find_hold
-- Returns the sequence that a dead letter holds.
SELECT queue, key AS sequence, held_by AS id
FROM holdfast_sequence_hold INDEXED BY holdfast_sequence_held_by
WHERE namespace_id = :ns AND held_by = :id

-- name: sequence_set_hold
-- Sets the dead letter that holds a sequence. NULL ends the hold.
DELETE FROM holdfast_sequence_hold
WHERE namespace_id = :ns AND queue = :queue AND key = :key;

INSERT INTO holdfast_sequence_hold (namespace_id, queue, key, held_by)
SELECT :ns, :queue, :key, :held_by
WHERE :held_by IS NOT NULL

-- fragment: from_moved_jobs
FROM holdfast_job INDEXED BY holdfast_job_sequence_moved
WHERE @is_waiting_in(:ns, :queue, :key) AND position < 0

-- name: sequence_move
-- Places a job before all waiting jobs of its sequence.
UPDATE holdfast_job
SET position = coalesce((SELECT position @from_moved_jobs ORDER BY position LIMIT 1), 0) - 1
WHERE namespace_id = :ns AND id = :id

-- name: sequence_advance
-- Releases the first waiting job of a sequence that has no head. Returns the head.
--! positional
UPDATE holdfast_job
SET
  -- A job without a delay is due even if the clock has gone back since its enqueue.
  state = iif(run_at > :now AND run_at <> created_at, 'scheduled', 'queued'),
  run_at = iif(run_at = created_at, :now, max(run_at, :now)),
  updated_at = :now
WHERE seq = coalesce(
  (SELECT seq @from_moved_jobs ORDER BY position LIMIT 1),
  (
    SELECT seq
    FROM holdfast_job INDEXED BY holdfast_job_sequence
    WHERE @is_waiting_in(:ns, :queue, :key)
    ORDER BY seq
    LIMIT 1
  )
)
  AND NOT EXISTS (@select_holder(:ns, :queue, :key))
  AND NOT EXISTS (
    SELECT 1
    FROM holdfast_job INDEXED BY holdfast_job_sequence_head
    WHERE @is_head_of(:ns, :queue, :key)
  );

--! positional
SELECT id, state FROM holdfast_job INDEXED BY holdfast_job_sequence_head WHERE @is_head_of(:ns, :queue, :key)

-- name: sequence_join
-- Returns the head of a sequence that has new jobs. `job_enqueue` has already given each job its state.
--! positional
SELECT id, state FROM holdfast_job INDEXED BY holdfast_job_sequence_head WHERE @is_head_of(:ns, :queue, :key)

-- name: sequence_get
-- Returns a sequence's head, its first `limit` moved and other waiting jobs as JSON arrays, and how many jobs wait.
-- `waiting_ahead` counts those ahead of the job `id`, and is NULL unless that job waits in this sequence.
SELECT
  coalesce(
    (SELECT id FROM holdfast_job INDEXED BY holdfast_job_sequence_head WHERE @is_head_of(:ns, :queue, :key)),
    (@select_holder(:ns, :queue, :key))
  ) AS head_id,
  (SELECT json_group_array(id) FROM (SELECT id @from_moved_jobs ORDER BY position LIMIT :limit)) AS moved_ids,
  (
    SELECT json_group_array(id)
    FROM (
      SELECT id
      FROM holdfast_job INDEXED BY holdfast_job_sequence
      WHERE @is_waiting_in(:ns, :queue, :key) AND position IS NULL
      ORDER BY seq
      LIMIT :limit
    )
  ) AS waiting_ids,
  (
    SELECT count(*)
    FROM holdfast_job INDEXED BY holdfast_job_sequence
    WHERE @is_waiting_in(:ns, :queue, :key)
  ) AS waiting,
  (
    SELECT (
      SELECT count(*)
      FROM holdfast_job INDEXED BY holdfast_job_sequence
      WHERE @is_waiting_in(:ns, :queue, :key) AND coalesce(position, seq) < coalesce(requested.position, requested.seq)
    )
    FROM holdfast_job AS requested INDEXED BY holdfast_job_id
    WHERE namespace_id = :ns AND id = :id AND queue = :queue AND sequence = :key AND state = 'waiting'
  ) AS waiting_ahead

-- name: job_list_sequence
-- Lists one page of a sequence's unfinished jobs, newest first: its waiting jobs and its head.
--! reversible
SELECT @unfinished_columns, '' AS payload, NULL AS output
FROM holdfast_job INDEXED BY holdfast_job_sequence
WHERE @is_waiting_in(:ns, :queue, :key) AND @is_in_page AND @matches_filters
UNION ALL
SELECT @unfinished_columns, '' AS payload, NULL AS output
FROM holdfast_job INDEXED BY holdfast_job_sequence_head
WHERE @is_head_of(:ns, :queue, :key) AND @is_in_page AND @matches_filters
ORDER BY seq DESC
LIMIT :limit

-- name: archive_list_sequence
-- Lists one page of a sequence's archived jobs, newest first.
--! reversible
SELECT @archived_columns, '' AS payload, NULL AS output
FROM holdfast_archive INDEXED BY holdfast_archive_sequence
WHERE namespace_id = :ns AND queue = :queue AND sequence = :key AND @is_in_page AND @matches_filters
ORDER BY seq DESC
LIMIT :limit

-- name: archive_sequence_index
-- Returns a row if the whole archive is indexed by sequence. On SQLite, the migration builds that index.
SELECT :ns AS namespace_id

-- name: enqueue_receipt_lock
-- Returns a sender's receipt. It needs no lock, because SQLite has a single writer.
SELECT queue, number
FROM holdfast_enqueue_receipt
WHERE namespace_id = :ns AND queue = :queue AND sender = :sender

-- name: enqueue_receipt_set
-- Records the number of the last job that a sender has created in a queue.
INSERT INTO holdfast_enqueue_receipt (namespace_id, queue, sender, number, updated_at)
VALUES (:ns, :queue, :sender, :number, :now)
ON CONFLICT (namespace_id, queue, sender) DO UPDATE SET number = excluded.number, updated_at = excluded.updated_at

-- name: enqueue_receipt_prune
-- Deletes the receipts that have not changed for `keep_ms`.
DELETE FROM holdfast_enqueue_receipt
WHERE (namespace_id, queue, sender) IN (
  SELECT namespace_id, queue, sender
  FROM holdfast_enqueue_receipt INDEXED BY holdfast_enqueue_receipt_age
  WHERE namespace_id = :ns AND updated_at <= :now - :keep_ms
  LIMIT :limit
)
