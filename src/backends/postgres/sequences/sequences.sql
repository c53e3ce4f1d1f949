-- Sequences, whose jobs run one at a time, and the receipts of their enqueues. Every job of a sequence is inserted as
-- `waiting`. Only the function `sequence_advance` releases one, while it locks the sequence's row.
--
-- The application's transaction may stay open for long, or have an old snapshot, so it never advances a sequence. It
-- defers that work by inserting a row in `sequence_deferred`, which becomes visible together with the job. The
-- producer advances the sequence after its commit. If it does not, the next claim or the reaper does.
--
-- `:input_rows` is the caller's batch as the table `input`: the columns of the `rows` header, and the row number `i`.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: sequence_advance
-- Releases the first waiting job of each sequence that has no head. Returns the heads.
--! rows: queue text, key text
SELECT id, state FROM holdfast.sequence_advance(:ns, :queue, :key, @now_ms)

-- name: sequence_join
-- Advances the sequences that have new jobs, and returns their heads. The application's transaction skips this.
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
    ORDER BY deferred.seq
    LIMIT input."limit" FOR UPDATE SKIP LOCKED
  ) AS oldest
))
RETURNING queue, key AS sequence

-- name: deferred_work (PostgreSQL only)
-- Reports whether any deduplication key is deferred, and lists the queues with deferred sequences as a JSON array.
SELECT
  ((@first_deferred_key) IS NOT NULL)::integer AS has_keys,
  array_to_json(ARRAY(@scan_queues(holdfast.sequence_deferred, true)))::text AS sequence_queues

-- name: sequence_get
-- Describes a sequence. `SequenceRow` in sql/sequences/sequences.ts explains the columns.
--! args: queue text, key text, limit bigint, id text
SELECT
  (
    SELECT (SELECT job.id FROM holdfast.job AS job WHERE job.seq = sequence.head_seq)
    FROM holdfast.sequence AS sequence
    WHERE namespace_id = :ns AND queue = :queue AND key = :key
  ) AS head_id,
  array_to_json(ARRAY(
    SELECT id FROM holdfast.job WHERE @is_waiting_for_key ORDER BY sequence, seq LIMIT :limit
  ))::text AS waiting_ids,
  (SELECT count(*) FROM holdfast.job WHERE @is_waiting_for_key) AS waiting,
  (
    SELECT (SELECT count(*) FILTER (WHERE seq < requested.seq) FROM holdfast.job WHERE @is_waiting_for_key)
    FROM holdfast.job AS requested
    WHERE namespace_id = :ns AND id = :id AND queue = :queue AND sequence = :key AND @unindexed(state) = 'waiting'
  ) AS waiting_ahead

-- name: enqueue_receipt_lock
-- Locks and returns a sender's receipts, so that a resend waits for the outcome of the first send. A missing receipt
-- is inserted with a number that covers no job.
--! rows: queue text, sender text
INSERT INTO holdfast.enqueue_receipt AS receipt (namespace_id, queue, sender, number, updated_at)
SELECT :ns, queue, sender, -1, @now_ms
FROM :input_rows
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

-- fragment: waits_in_sequence
sequence IS NOT NULL AND state = 'waiting'

-- fragment: is_waiting_for_key
-- With `=` in place of BETWEEN, the planner could get the order from the primary key, and scan all jobs.
namespace_id = :ns AND queue = :queue AND sequence BETWEEN :key AND :key AND state = 'waiting'
