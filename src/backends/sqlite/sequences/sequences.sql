-- Sequences, whose jobs run one at a time, and the receipts of their enqueues. A sequence has no row of its own. Its
-- head is its only job that is not `waiting`, and the other jobs follow in enqueue order (`seq`).
--
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: sequence_advance
-- Releases the first waiting job of a sequence that has no head. Returns the head.
--! positional
UPDATE holdfast_job
SET state = iif(run_at > :now, 'scheduled', 'queued'), run_at = max(run_at, :now), updated_at = :now
WHERE seq = (SELECT seq FROM @job_index(sequence) WHERE @is_waiting_in(:ns, :queue, :key) ORDER BY seq LIMIT 1)
  AND NOT EXISTS (SELECT 1 FROM @job_index(sequence_head) WHERE @is_head_of(:ns, :queue, :key));

--! positional
SELECT id, state FROM @job_index(sequence_head) WHERE @is_head_of(:ns, :queue, :key)

-- name: sequence_join
-- Returns the head of a sequence that has new jobs. `job_enqueue` has already given each job its state.
--! positional
SELECT id, state FROM @job_index(sequence_head) WHERE @is_head_of(:ns, :queue, :key)

-- name: sequence_get
-- Describes a sequence. `SequenceRow` in sql/sequences/sequences.ts explains the columns.
SELECT
  (SELECT id FROM @job_index(sequence_head) WHERE @is_head_of(:ns, :queue, :key)) AS head_id,
  (
    SELECT json_group_array(id)
    FROM (SELECT id FROM @job_index(sequence) WHERE @is_waiting_in(:ns, :queue, :key) ORDER BY seq LIMIT :limit)
  ) AS waiting_ids,
  (SELECT count(*) FROM @job_index(sequence) WHERE @is_waiting_in(:ns, :queue, :key)) AS waiting,
  (
    SELECT (SELECT count(*) FROM @job_index(sequence) WHERE @is_waiting_in(:ns, :queue, :key) AND seq < requested.seq)
    FROM holdfast_job AS requested INDEXED BY holdfast_job_id
    WHERE namespace_id = :ns AND id = :id AND queue = :queue AND sequence = :key AND state = 'waiting'
  ) AS waiting_ahead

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

-- fragment: waits_in_sequence
sequence IS NOT NULL AND state = 'waiting'

-- fragment: is_waiting_in(namespace, queue, key)
namespace_id = {namespace} AND queue = {queue} AND sequence = {key} AND state = 'waiting'

-- fragment: is_head_of(namespace, queue, key)
namespace_id = {namespace} AND queue = {queue} AND sequence = {key} AND state <> 'waiting'
