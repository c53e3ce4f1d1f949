-- Completing the members of batch leases. There is one statement for each combination of archiving or deleting the
-- jobs, and claiming more or not, so that no call pays for a part that it does not use.
--
-- A batch lease is one row that leases many jobs, its members, without updating their rows (see token.ts). `seqs` lists
-- the members, with 0 for a gap, and `tids` has the physical addresses of their rows. A listed job is a member only
-- while the batch's `epoch` is above the job's `lease_epoch`.
--
-- One call can complete both members and jobs that are leased in their own rows. `:batches` lists the tokens of the
-- batches, with the entry '' for the jobs without a batch. `:input_rows` is the table `input`, with one row per job:
-- - `i`: the row number.
-- - `batch`: the 1-based position of the job's entry in `:batches`.
-- - `member`: the job's 0-based index in `seqs`, or NULL if it has no batch.
-- - `row_token`: the lease token of a job without a batch, or NULL for a member.
--
-- Example: batch T has the `seqs` {7, 8, 9}. To complete job 8, `:batches` is {T}, `batch` is 1 and `member` is 1. The
-- statement deletes the job's row, and leaves {7, 0, 9}. Completing the other two then deletes the batch.
--
-- The header `arrays` makes the driver return each row as an array instead of an object.
-- `@each_option` repeats its argument for each column that stores a job option.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: batch_ack (PostgreSQL only)
-- Completes jobs and archives those that are retained. Returns their input positions (see claim/result.sql).
--! arrays
--@include batch_complete_and_archive
SELECT @finished_row_columns
FROM finished

-- name: batch_delete (PostgreSQL only)
-- Like `batch_ack`, for jobs of which none is retained.
--! arrays
--@include batch_complete_and_delete
SELECT @finished_row_columns
FROM finished

-- name: batch_ack_and_claim (PostgreSQL only)
-- Like `job_ack_and_claim`, but also finishes members of batches, and can lease the claimed jobs as a batch.
--! arrays
--@include batch_claim_parameters
--@include batch_complete_and_archive,
--@include batch_claim_jobs
--@include ack_and_claim_result

-- name: batch_delete_and_claim (PostgreSQL only)
-- Like `batch_ack_and_claim`, for completed jobs of which none is retained.
--! arrays
--@include batch_claim_parameters
--@include batch_complete_and_delete,
--@include batch_claim_jobs
--@include ack_and_claim_result

-- fragment: batch_complete_and_archive
-- Locks the batches, deletes the completed jobs, removes them from their batches, and archives them.
--! args: batches text[]
--! rows: id text, row_token text, batch integer, member integer, keep_ms bigint, duration_ms float, output value
--! rows: keep_output_ms bigint, progress value, lines jsonb
--@include ack_setup,
acked_batch AS MATERIALIZED (@lock_acked_batches),
completion AS (SELECT * FROM :input_rows),
finished AS (
  --@include batch_delete_completed
    AND @continues_short_log(input.lines)
  RETURNING @batch_archived_columns(input)
),
--@include batch_remove_finished,
--@include archive_completed

-- fragment: batch_complete_and_delete
-- The same steps without the archive. `free_keys` releases the idempotency keys of the deleted jobs.
--! args: batches text[]
--! rows: id text, row_token text, batch integer, member integer
--@include ack_setup,
acked_batch AS MATERIALIZED (@lock_acked_batches),
completion AS (SELECT * FROM :input_rows),
finished AS (
  --@include batch_delete_completed
  RETURNING 0 AS keep_ms, input.i, input.batch, job.seq, job.idempotency_key, job.namespace_id, job.queue, job.id
),
--@include batch_remove_finished,
--@include free_keys

-- fragment: lock_acked_batches
-- Locks the batches, and returns one row per entry of `:batches`. The lease columns are NULL if there is no such batch.
-- Appending an empty array (`|| '{}'`) makes PostgreSQL decompress a stored array once, instead of once per member.
SELECT
  input.number, input.token, lease.epoch, lease.started_at, lease.worker_id, lease.seqs || '{}' AS seqs,
  lease.tids || '{}' AS tids
FROM unnest(:batches) WITH ORDINALITY AS input (token, number)
LEFT JOIN LATERAL (
  SELECT *
  FROM holdfast.batch_lease AS lease
  WHERE lease.namespace_id = :ns AND lease.token = input.token
  FOR UPDATE
) AS lease ON true

-- fragment: batch_delete_completed
-- Deletes the jobs in `completion` whose leases are valid. It skips a job whose row has moved, or that has rows in
-- other tables (`is_plain_job`). The caller passes the skipped jobs to `job_finish`.
DELETE FROM holdfast.job AS job
USING (@completions_with_batch) AS input
WHERE job.ctid = input.tid
  AND CASE
    -- A job that is leased in its own row.
    WHEN input.member IS NULL THEN job.state = 'running'
      -- @guard postgres-batch-ack-checks-row-token
      AND job.token = input.row_token
    -- A member. Another job may have taken over its address, so the row's identity is checked too.
    ELSE job.id = input.id
      -- @guard postgres-ack-checks-batch-member
      AND job.seq = input.seq AND job.lease_epoch < input.epoch
  END
  AND @is_plain_job

-- fragment: completions_with_batch
-- Adds the batch's lease and the address of the job's row to each completion. A job without a batch is looked up by
-- its id. `OFFSET 0` makes the planner evaluate a subquery before the outer query.
SELECT
  input.*, acked_batch.epoch, acked_batch.started_at, acked_batch.worker_id, acked_batch.token AS batch_token,
  acked_batch.seqs[input.member + 1] AS seq,
  coalesce(
    acked_batch.tids[input.member + 1],
    (SELECT job.ctid FROM holdfast.job AS job WHERE @job_by_id(input))
  ) AS tid
FROM acked_batch
CROSS JOIN LATERAL (SELECT * FROM completion WHERE completion.batch = acked_batch.number OFFSET 0) AS input
-- Always true. Before the first job is deleted, the count locks all batches and turns off the trigger that protects
-- their members (`batch_guard_off`).
WHERE (SELECT count(*) FROM acked_batch, batch_guard_off) > 0
  -- This path publishes no job events, so it skips all jobs while the feed is enabled.
  AND NOT EXISTS (SELECT FROM feed)
OFFSET 0

-- fragment: batch_archived_columns(ack)
-- The columns that `archive_completed` needs. The most used ones come first, because PostgreSQL decodes a row only up
-- to the column that it needs.
{ack}.keep_ms, {ack}.i, {ack}.batch, job.seq, job.idempotency_key, job.namespace_id, job.queue, job.id, job.type,
job.created_at, job.run_at, @each_option(job.{column}), job.priority, job.crashes, job.cancel_requested,
job.replay_of, job.last_failure, job.payload, job.payload_bytes, job.progress, job.progress_bytes,
job.trimmed_attempts, job.partition_queue, job.position, job.key_hash, job.concurrency_key, job.own_key,
job.deduplication,
-- The claim did not write to a member's row, so the attempt and the lease come from the batch.
job.attempts + ({ack}.member IS NOT NULL)::integer AS attempts,
coalesce({ack}.epoch, job.lease_epoch) AS lease_epoch, coalesce({ack}.started_at, job.started_at) AS started_at,
coalesce({ack}.worker_id, job.worker_id) AS worker_id,
coalesce({ack}.row_token, {ack}.batch_token || {ack}.member::text) AS token,
(SELECT now FROM clock), @completed_outcome({ack})

-- fragment: batch_remove_finished
-- Removes the jobs in `finished` from the batches in `acked_batch`, and deletes the batches that are then empty.
-- `remaining_batch.seqs` has a gap for each finished member, or is NULL if no member is left.
remaining_batch AS MATERIALIZED (
  SELECT token, CASE WHEN @has_unfinished_members THEN @seqs_without_finished END AS seqs
  FROM acked_batch
  -- Skips the entry '' and the batches that no longer exist.
  WHERE epoch IS NOT NULL
),
emptied_batch AS (
  DELETE FROM holdfast.batch_lease AS lease
  USING remaining_batch
  WHERE remaining_batch.seqs IS NULL AND @batch_by_token(remaining_batch.token)
),
reduced_batch AS (
  UPDATE holdfast.batch_lease AS lease
  SET seqs = remaining_batch.seqs
  FROM remaining_batch
  WHERE remaining_batch.seqs IS NOT NULL AND @batch_by_token(remaining_batch.token)
)

-- fragment: has_unfinished_members
cardinality(array_remove(seqs, 0::bigint)) > (SELECT count(*) FROM finished WHERE finished.batch = acked_batch.number)

-- fragment: seqs_without_finished
ARRAY(
  SELECT CASE WHEN member.seq IN (SELECT seq FROM finished) THEN 0 ELSE member.seq END
  FROM unnest(seqs) AS member (seq)
)

-- fragment: batch_by_token(token)
-- Matches the `lease` with this token. `0 * length(…)` makes the namespace depend on the token, so that the planner
-- uses one primary key lookup per batch instead of scanning the namespace.
@lookup(lease.namespace_id, :ns + 0 * length({token})) AND lease.token = {token}
