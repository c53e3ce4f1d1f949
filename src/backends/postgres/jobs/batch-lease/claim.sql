-- Claiming jobs under one batch lease.
--
-- A batch lease is one row that leases many jobs, its members, without updating their rows (see token.ts). `seqs` lists
-- the members, with 0 for a gap, and `tids` has the physical addresses of their rows. `epoch` is the fencing number.
--
-- A claim leases the jobs that cannot be members in their own rows, as claim/claim.sql does. Members still have the
-- state `queued`, so every claim must skip them. lease.sql has the fragments for that.
--
-- The header `arrays` makes the driver return each row as an array instead of an object.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: batch_claim (PostgreSQL only)
-- Like `job_claim`, but can lease the jobs as a batch, and can start at a remembered position.
--! arrays
--@include batch_claim_parameters
--@include ack_setup,
--@include batch_claim_jobs
--@include claim_result

-- fragment: batch_claim_parameters
--@include claim_parameters
-- - `batch_min`: the fewest jobs that are leased as a batch.
-- - `lock_wait_ms`: how long to wait for the queue's claim lock, or NULL to claim without it.
-- - `positions`: where this process last claimed in each queue, as `queue/priority/run_at/seq`.
--! args: batch_min bigint, lock_wait_ms bigint, positions text[]

-- fragment: batch_claim_jobs
-- Like the fragment `claim` in claim/claim.sql, but leases the eligible jobs (`can_be_batch_member`) as a batch if
-- there are enough of them. The two do not share their scan, because step 2 would make small claims about 13 % slower.
--
-- Step 1: find the queues (`claimable_queue` and `status`), and wait for other large claims (claim-lock.sql).
--@include claimable_queues,
--@include batch_claim_lock,
-- Step 2: decide where to start in the index of ready jobs (`scan_range`, from scan-range.sql).
open_batch AS MATERIALIZED (@open_batches),
--@include batch_scan_ranges,
-- Step 3: lock ready jobs (`picked`).
--@include batch_pick_jobs,
-- Step 4: keep the jobs that this worker may have (`taken`).
--@include take_picked,
--@include batch_last_taken,
-- Step 5: lease the eligible jobs (`batch_jobs`) with one row (`new_batch`).
--@include batch_add,
-- Step 6: lease the other jobs (`selected`) in their own rows.
--@include batch_select_others,
--@include lease_selected

-- fragment: can_be_batch_member
-- A member is finished by deleting its row, which is not enough for a job with history, dependencies or an original
-- that it replays. Its row also says `queued` while it runs, which would mislead deduplication and deadline checks.
NOT job.has_history
  AND num_nonnulls(job.has_dependencies, job.replay_of, job.deduplication, job.deadline_at) = 0
  AND @payload_size <= @member_payload_bytes_max

-- fragment: member_payload_bytes_max
-- Small enough for a whole batch to fit in one string, even if the stored payloads are compressed.
1800

-- fragment: batch_pick_jobs
-- Locks up to `limit` jobs, one range after another. `bytes_before` is the payload size of the preceding jobs.
picked AS MATERIALIZED (
  SELECT sum(locked.bytes) OVER (ROWS UNBOUNDED PRECEDING) - locked.bytes AS bytes_before, locked.*
  FROM (
    SELECT ready.*
    FROM scan_range
    CROSS JOIN LATERAL (
      --@include batch_lock_ready_jobs
    ) AS ready
    WHERE NOT (SELECT is_blocked FROM status)
    LIMIT :limit
  ) AS locked
)

-- fragment: batch_lock_ready_jobs
-- Locks the first ready jobs in one row of `scan_range`. `member_text` is the job as the worker receives it, or NULL if
-- the job cannot be a member.
SELECT
  @payload_size AS bytes, job.ctid AS tid, job.seq,
  job.lease_epoch, job.run_at, job.priority, job.type, job.queue,
  @batch_member_text AS member_text
FROM holdfast.job AS job
WHERE @is_ready_in(scan_range.queue)
  AND job.priority BETWEEN scan_range.min_priority AND scan_range.max_priority
  AND (job.run_at, job.seq) > (scan_range.after_run_at, scan_range.after_seq)
  AND (job.run_at, job.seq) <= (scan_range.until_run_at, scan_range.until_seq)
  AND @is_not_batch_member
ORDER BY @claim_order
LIMIT :limit
FOR UPDATE SKIP LOCKED

-- fragment: batch_last_taken
-- The position of the last job in `taken`, from which the next claim can continue (see `scan-position.ts`).
last_taken AS MATERIALIZED (
  -- `taken` is in scan order, and `[count(*)]` selects the last element.
  SELECT (array_agg(concat_ws('/', queue, priority, run_at, seq)))[count(*)] AS scan_position
  FROM taken
  WHERE :positions IS NOT NULL
)

-- fragment: batch_add
-- Leases the jobs in `taken` that can be members with one row, if there are at least `batch_min` of them. A member's
-- token ends with its index in `seqs`, so only the first statement of a claim (`ordinal` = 0) adds a batch. No batch is
-- added while the job event feed is enabled, because the feed needs each lease in the job's own row.
batch_jobs AS MATERIALIZED (
  SELECT
    array_agg(CASE WHEN member_text IS NULL THEN 0 ELSE seq END) AS seqs, array_agg(tid) AS tids,
    string_agg(coalesce(member_text, @empty_member_text), @member_field_separator) AS member_list,
    count(member_text) AS member_count, count(*) AS job_count, max(seq) AS max_seq,
    -- Above the epoch of every earlier lease of these jobs.
    greatest(max(lease_epoch) + 1, (SELECT now_us FROM clock)) AS epoch
  FROM taken
  WHERE (SELECT jobs FROM picked_total) >= :batch_min AND :ordinal = 0 AND NOT EXISTS (SELECT FROM feed)
  -- The function rejects a queue that has got limits since the statement began, and takes a lock that holds off new
  -- limits. Unlike AND, CASE guarantees that it runs first.
  HAVING CASE
    -- @guard postgres-batch-checks-new-limit
    WHEN NOT holdfast.batch_lease_is_allowed(:ns, ARRAY(SELECT queue FROM claimable_queue), count(*)) THEN false
    WHEN count(member_text) >= :batch_min THEN true
  END
),
-- The `last_` columns tell other claims where the batch ends in the index of ready jobs.
new_batch AS (
  INSERT INTO holdfast.batch_lease (
    epoch, started_at, expires_at, namespace_id,
    token,
    worker_id, queues, seqs, tids, max_seq,
    last_queue, last_priority, last_run_at, last_seq
  )
  SELECT
    epoch, clock.now, clock.now + :lease_ms, :ns,
    -- `.b.` tells the token of a batch from that of a single job.
    epoch || ':' || :worker_id || ':' || :nonce || '.b.',
    :worker_id, :queues, seqs, tids, max_seq,
    last.queue, last.priority, last.run_at, last.seq
  FROM clock, batch_jobs
  CROSS JOIN LATERAL (
    SELECT queue, priority, run_at, seq
    FROM picked
    WHERE picked.tid = batch_jobs.tids[cardinality(batch_jobs.tids)]
    LIMIT 1
  ) AS last
  RETURNING token, (SELECT member_list FROM batch_jobs) AS member_list
)

-- fragment: batch_select_others
-- The jobs in `taken` that no batch leases. A job's index in this array becomes its position in the claim, so each
-- member leaves a NULL in its place. For example, if jobs 7 and 9 are members and job 8 is not, the batch has the
-- `seqs` {7, 0, 9}, and this array is {NULL, 8, NULL}.
selected AS (
  SELECT ARRAY(
    SELECT CASE WHEN member_text IS NULL OR NOT EXISTS (SELECT FROM batch_jobs) THEN seq END
    FROM taken
    -- Saves building an array of only NULLs if all jobs are members.
    WHERE NOT EXISTS (SELECT FROM batch_jobs WHERE member_count = job_count)
  ) AS seqs
)

-- fragment: batch_member_text
-- Encodes `job` as four fields for `member-list.ts`: its id, run time, payload and options. The text is NULL if the job
-- cannot be a member, or if the claim is too small for a batch.
CASE
  WHEN :limit >= :batch_min AND @can_be_batch_member
    THEN concat_ws(
      @member_field_separator,
      job.id,
      job.run_at,
      coalesce(E'\\x' || encode(job.payload_bytes, 'hex'), job.payload::text),
      --@include batch_member_options
    )
END

-- fragment: member_field_separator
E'\x01'

-- fragment: empty_member_text
-- Four empty fields, which keep the place of a job that is not a member.
E'\x01\x01\x01'

-- fragment: batch_member_options
-- The values that most members share, separated by byte 0x02. The JSON array is omitted if it would hold only NULLs.
concat_ws(
  E'\x02', job.type, job.queue, job.attempts + 1, job.crashes, @each_required_option(job.{column}::{wire_type}),
  CASE
    WHEN num_nonnulls(job.concurrency_key, @each_nullable_option(job.{column})) > 0
      THEN json_build_array(@real_concurrency_key, @each_nullable_option(job.{column}::{wire_type}))
  END
)
