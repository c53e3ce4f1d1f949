-- Claiming jobs under one batch lease.
--
-- A batch lease is one row that leases many jobs, its members, without updating their rows (see token.ts). `seqs` lists
-- the members, with 0 for a gap, and `tids` has the physical addresses of their rows.
--
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: batch_claim (PostgreSQL only)
-- Like `job_claim`, but can lease the jobs as a batch, and can start at a remembered position.
--! arrays
--@include batch_claim_parameters
--@include ack_setup,
--@include batch_claim_jobs
--@include claim_result

-- name: batch_await_original (PostgreSQL only)
-- Waits until an earlier send of a claim has finished, if it had to wait for the claim lock. The server keeps running
-- that statement after its connection is lost, so it can still lease jobs.
--! args: worker_id text, nonce text, wait_ms bigint
SELECT holdfast.claim_lock_wait(@own_lock_key, :wait_ms)

-- fragment: batch_claim_parameters
--@include claim_parameters
-- - `batch_min`: the fewest jobs that are leased as a batch.
-- - `lock_wait_ms`: how long to wait for the queue's claim lock, or NULL to claim without it.
-- - `positions`: where this process last claimed in each queue, as `queue/priority/run_at/seq`.
--! args: batch_min bigint, lock_wait_ms bigint, positions text[]

-- fragment: batch_claim_jobs
-- Like `claim`, but leases the eligible jobs (see `batch_member_text`) as a batch if there are enough of them. It has
-- its own scan, because `scan_range` would make every small claim about 13 % slower.
--
-- Step 1: find the queues (`claimable_queue` and `status`), and wait for other large claims (`claim_lock`).
--@include claimable_queues,
--@include batch_claim_lock,
-- Step 2: decide where to start in the index of ready jobs (`scan_range`).
open_batch AS MATERIALIZED (@open_batches),
--@include batch_scan_ranges,
-- Step 3: lock ready jobs. `bytes_before` is the payload size of the preceding jobs.
picked AS MATERIALIZED (
  SELECT sum(ready.bytes) OVER (ROWS UNBOUNDED PRECEDING) - ready.bytes AS bytes_before, ready.*
  FROM (
    SELECT ready.*
    FROM scan_range
    CROSS JOIN LATERAL (
      SELECT
        @payload_size AS bytes, job.ctid AS tid, job.seq,
        job.lease_epoch, job.run_at, job.priority, job.type, job.queue,
        --@include batch_member_text
      FROM holdfast.job AS job
      WHERE @is_ready_in(scan_range.queue)
        AND job.priority BETWEEN scan_range.min_priority AND scan_range.max_priority
        AND (job.run_at, job.seq) > (scan_range.after_run_at, scan_range.after_seq)
        AND (job.run_at, job.seq) <= (scan_range.until_run_at, scan_range.until_seq)
        AND @is_not_batch_member
      ORDER BY @claim_order
      LIMIT :limit
      FOR UPDATE SKIP LOCKED
    ) AS ready
    WHERE NOT (SELECT is_blocked FROM status)
    LIMIT :limit
  ) AS ready
),
-- Step 4: keep the jobs that this worker may have (`taken`).
--@include take_picked,
-- The position from which the next claim can continue (see `scan-position.ts`).
last_taken AS MATERIALIZED (
  SELECT (array_agg(concat_ws('/', queue, priority, run_at, seq)))[count(*)] AS scan_position
  FROM taken
  WHERE :positions IS NOT NULL
),
-- Step 5: lease the eligible jobs (`batch_jobs`) with one row (`new_batch`).
--@include batch_add,
-- Step 6: lease the other jobs in their own rows. A member leaves a gap, so that each job keeps its ordinal.
selected AS (
  SELECT ARRAY(
    SELECT CASE WHEN member_text IS NULL OR NOT EXISTS (SELECT FROM batch_jobs) THEN seq END
    FROM taken
    WHERE NOT EXISTS (SELECT FROM batch_jobs WHERE members = jobs)
  ) AS seqs
),
--@include lease_selected

-- fragment: batch_claim_lock
-- Makes the large claims of a queue run one after another. Concurrent claims all start at the same job, and each locks
-- the members of those that commit first. A saturated server would spend most of its time on claims that get nothing.
claim_lock_result AS MATERIALIZED (
  SELECT
    CASE
      WHEN :lock_wait_ms IS NULL OR status.is_blocked OR NOT EXISTS (SELECT FROM claimable_queue) THEN 'free'
      -- The statement then runs in a transaction, which would keep the lock for one more round trip.
      WHEN current_setting('default_transaction_isolation') <> 'read committed' THEN 'free'
      WHEN pg_try_advisory_xact_lock(key) THEN 'free'
      WHEN :lock_wait_ms = 0 THEN 'timeout'
      -- `batch_await_original` waits for this lock.
      WHEN NOT pg_try_advisory_xact_lock(@own_lock_key) THEN 'timeout'
      WHEN holdfast.claim_lock_wait(key, :lock_wait_ms) THEN 'waited'
      ELSE 'timeout'
    END AS result
  FROM clock, status, @queue_lock_key AS key
),
claim_lock AS MATERIALIZED (
  SELECT result, CASE WHEN result = 'free' THEN 0 ELSE @now_ms - clock.now END AS waited_ms
  FROM claim_lock_result, clock
)

-- fragment: queue_lock_key
-- A queue has one lock for claims of 500 jobs, five for claims of 100, and so on, so that small claims share commits.
-- The keys change every 3 s, because a client that does not read a large reply keeps the lock.
hashtextextended(
  concat_ws('/', :ns, (:queues)[1], clock.now / 3000, clock.now_us % greatest(1, 500 / greatest(1, :limit))),
  'holdfast.batch_lease'::regclass::oid::bigint
)

-- fragment: own_lock_key
hashtextextended(:worker_id || ':' || :nonce, :ns::integer)

-- fragment: batch_scan_ranges
-- The ranges of the ready index that a claim scans, in order. Members stay at the front of the index, so with many busy
-- workers each claim would first read the jobs of all the others. A claim can therefore start after the job `last`:
-- - Contention is high if other workers have recently opened four batches, or if the claim has waited for the claim
--   lock. `last` is then the last member. About one such claim in 16 has no `last`, so that a job which becomes ready
--   among the members does not wait for the backlog.
-- - Otherwise `last` is the queue's entry in `positions`, if it has one (see `scan-position.ts`).
contention AS MATERIALIZED (
  SELECT count(*) >= 4 OR (SELECT result = 'waited' FROM claim_lock) AS is_high
  FROM open_batch
  WHERE worker_id <> :worker_id AND started_at > (SELECT now FROM clock) - 5000
),
scan_range AS MATERIALIZED (
  SELECT claimable_queue.queue, bounds.*
  FROM claimable_queue
  LEFT JOIN LATERAL (
    SELECT
      split_part(entry, '/', 2)::integer AS priority, split_part(entry, '/', 3)::bigint AS run_at,
      split_part(entry, '/', 4)::bigint AS seq
    FROM unnest(:positions) AS entry
    WHERE split_part(entry, '/', 1) = claimable_queue.queue AND NOT (SELECT is_high FROM contention)
    UNION ALL (
      SELECT last_priority, last_run_at, last_seq
      FROM open_batch
      WHERE last_queue = claimable_queue.queue
        AND (SELECT is_high AND (SELECT now_us FROM clock) % 16 <> 0 FROM contention)
      ORDER BY last_priority, last_run_at DESC, last_seq DESC
      LIMIT 1
    )
    LIMIT 1
  ) AS last ON true
  CROSS JOIN (SELECT -9000000000000000000 AS low, 9000000000000000000 AS high) AS extreme
  CROSS JOIN LATERAL (
    VALUES
      -- Higher priorities than `last`, or the whole queue if there is no `last`.
      (high, coalesce(last.priority::bigint + 1, low), low, low, high, high),
      -- The same priority: first the jobs after `last`, then those up to it.
      (last.priority, last.priority, last.run_at, last.seq, high, high),
      (last.priority, last.priority, low, low, last.run_at, last.seq),
      -- Lower priorities.
      (last.priority::bigint - 1, low, low, low, high, high)
  ) AS bounds (max_priority, min_priority, after_run_at, after_seq, until_run_at, until_seq)
  WHERE bounds.max_priority IS NOT NULL AND (SELECT result <> 'timeout' FROM claim_lock)
)

-- fragment: batch_add
-- Leases the jobs in `taken` that can be members with one row, if there are at least `batch_min` of them. A member's
-- token ends with its index in `seqs`, so only the first statement of a claim (`ordinal` = 0) adds a batch. No batch is
-- added while the job event feed is enabled, because the feed needs each lease in the job's own row.
batch_jobs AS MATERIALIZED (
  SELECT
    array_agg(CASE WHEN member_text IS NULL THEN 0 ELSE seq END) AS seqs, array_agg(tid) AS tids,
    -- Byte 0x01 separates the four fields of each member. A gap has four empty fields.
    string_agg(coalesce(member_text, E'\x01\x01\x01'), E'\x01') AS member_list, count(member_text) AS members,
    count(*) AS jobs, max(seq) AS max_seq, greatest(max(lease_epoch) + 1, (SELECT now_us FROM clock)) AS epoch
  FROM taken
  WHERE (SELECT jobs FROM picked_total) >= :batch_min AND :ordinal = 0 AND NOT EXISTS (SELECT FROM feed)
  HAVING CASE
    -- @guard postgres-batch-checks-new-limit
    WHEN NOT holdfast.batch_lease_is_allowed(:ns, ARRAY(SELECT queue FROM claimable_queue), count(*)) THEN false
    WHEN count(member_text) >= :batch_min THEN true
  END
),
new_batch AS (
  INSERT INTO holdfast.batch_lease (
    epoch, started_at, expires_at, namespace_id, token, worker_id, queues, seqs, tids, max_seq, last_queue,
    last_priority, last_run_at, last_seq
  )
  SELECT
    epoch, clock.now, clock.now + :lease_ms, :ns, epoch || ':' || :worker_id || ':' || :nonce || '.b.', :worker_id,
    :queues, seqs, tids, max_seq, last.queue, last.priority, last.run_at, last.seq
  FROM clock, batch_jobs
  CROSS JOIN LATERAL (
    SELECT queue, priority, run_at, seq
    FROM picked
    WHERE tid = tids[cardinality(tids)]
    LIMIT 1
  ) AS last
  RETURNING token, (SELECT member_list FROM batch_jobs) AS member_list
)

-- fragment: batch_member_text
-- Describes `job` for `member-list.ts` if it can be a member of a batch, and is NULL otherwise. Deleting a member's row
-- must finish it, and no statement may read the row to find out whether the job has started. The payload is small, so
-- that the list of a whole batch fits in a string even if the stored payloads are compressed.
-- Byte 0x01 separates the four fields, and 0x02 separates the parts of the last field.
CASE
  WHEN :limit >= :batch_min
    AND NOT job.has_history
    AND num_nonnulls(job.has_dependencies, job.replay_of, job.deduplication, job.deadline_at) = 0
    AND @payload_size <= 1800
    THEN concat_ws(
      E'\x01', job.id, job.run_at, coalesce(E'\\x' || encode(job.payload_bytes, 'hex'), job.payload::text),
      concat_ws(
        E'\x02', job.type, job.queue, job.attempts + 1, job.crashes, @each_required_option(job.{column}::{wire_type}),
        CASE
          WHEN num_nonnulls(job.concurrency_key, @each_nullable_option(job.{column})) > 0
            THEN json_build_array(@real_concurrency_key, @each_nullable_option(job.{column}::{wire_type}))
        END
      )
    )
END AS member_text

-- fragment: open_batches
-- The batches whose members a claim must skip. The last argument only delays the read until after `claim_lock`.
SELECT token, worker_id, started_at, max_seq, last_queue, last_priority, last_run_at, last_seq, seqs
FROM holdfast.batch_leases_now(:ns, :queues, '{}', (SELECT length(result) FROM claim_lock))

-- fragment: is_not_batch_member
-- Skips the jobs that `open_batch` lists. Most ready jobs are newer than all of them, which saves building the set.
(
  job.seq > (SELECT coalesce(max(max_seq), 0) FROM open_batch)
  -- @guard postgres-claim-skips-batch-members
  OR job.seq NOT IN (SELECT unnest(seqs) FROM open_batch)
)

-- fragment: members_of_concurrent_batches
-- The members of batches that were committed while the claim was locking `picked`. A batch does not change the rows of
-- its members, so a row lock alone does not show that a job is free. This check runs after all locks are held.
SELECT unnest(seqs) AS seq
FROM holdfast.batch_leases_now(:ns, :queues, ARRAY(SELECT token FROM open_batch), (SELECT jobs FROM picked_total))

-- fragment: batch_guard_off
-- Turns off the trigger `batch_lease_guard` for the rest of the transaction. That trigger copies a member's lease into
-- its row before the row is updated. The statement must check the batches itself, or hold the lock on a queue policy
-- with `limited` set, because such a queue has no batches.
batch_guard_off AS MATERIALIZED (
  SELECT set_config('holdfast_batch.checked', 'on', true)
)
