-- Reading batch leases, and spilling them. To spill a lease is to copy it into the job's own row, where the statements
-- that know nothing of batches find it. The last fragments let a claim (claim.sql) skip the jobs that batches lease. It
-- waits for other claims in the CTE `claim_lock`, reads the batches into `open_batch`, and locks jobs in `picked`.
--
-- A batch lease is one row that leases many jobs, its members, without updating their rows (see token.ts). `seqs` lists
-- the members, with 0 for a gap, and `tids` has the physical addresses of their rows. A listed job counts as a
-- member only while the batch's `epoch` is above the job's `lease_epoch`.
--
-- `:input_rows` is the caller's list as the table `input`: the columns of the `rows` header, and the row number `i`.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- fragment: all_batch_members
-- Passed to `batch_lease_spill` (routines.sql) in place of a list of members.
NULL

-- name: batch_spill (PostgreSQL only)
-- Spills members of batches. `batch` is the batch's token, and `ordinal` is the member's 0-based index in `seqs`. The
-- batches are locked in input order, after the lock on the policy table (`fence`). A policy change takes these locks in
-- the same order, so the two cannot deadlock.
--! rows: batch text, ordinal integer
WITH
--@include fence
SELECT holdfast.batch_lease_spill(:ns, batch, ordinals)
FROM (
  SELECT batch, array_agg(ordinal) AS ordinals
  FROM :input_rows
  -- Always true. Reading `fence` takes its lock first.
  WHERE NOT EXISTS (SELECT FROM fence)
  GROUP BY batch
  ORDER BY min(i)
) AS requested

-- name: batch_spill_expired (PostgreSQL only)
-- Spills the batches whose leases have expired, so that the reaper finds and recovers their jobs. Spilling locks a
-- batch, so the batches are sorted to prevent deadlocks.
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
SELECT holdfast.batch_lease_spill(:ns, token, @all_batch_members)
FROM (
  SELECT token
  FROM clock, holdfast.batch_leases(:ns)
  WHERE expires_at <= clock.now
  ORDER BY epoch, token
) AS expired

-- name: batch_spill_worker (PostgreSQL only)
-- Spills the batches of a worker, so that a resent claim finds the jobs that it has already leased.
--! args: worker_id text
SELECT holdfast.batch_lease_spill(:ns, token, @all_batch_members)
FROM (
  SELECT token
  FROM holdfast.batch_leases(:ns)
  WHERE worker_id = :worker_id
  ORDER BY epoch, token
) AS leased

-- name: batch_spill_in_transaction (PostgreSQL only)
-- Spills one member with an update that changes nothing, but fires the trigger `batch_lease_guard`. It runs in the
-- application's transaction, which must not lock the batch: that would block the acks of the other members.
--! args: id text
WITH touched AS (
  UPDATE holdfast.job AS job
  SET state = job.state
  WHERE job.namespace_id = :ns AND job.id = :id AND @unindexed(job.state) = 'queued'
)
-- One row, whether or not the job was still a member.
SELECT 1 AS written

-- fragment: batch_lease_of_job
-- Joins the batch lease of `job`, if it has one. The job's row does not show that lease, so the caller prefers each
-- `batch_` column to the job's own. A member's token is the batch's token followed by its 0-based index in `seqs`.
LEFT JOIN LATERAL (
  SELECT
    'running'::text COLLATE "C" AS batch_state, job.attempts + 1 AS batch_attempts, lease.epoch AS batch_epoch,
    lease.worker_id AS batch_worker_id, lease.started_at AS batch_started_at, lease.expires_at AS batch_expires_at,
    lease.token || (array_position(lease.seqs, job.seq) - 1) AS batch_token
  FROM holdfast.batch_leases(:ns) AS lease
  -- Rules out most jobs with one hashed lookup. `IS TRUE` keeps the planner from turning that into a join.
  WHERE (job.state = 'queued' AND job.seq IN (SELECT unnest(seqs) FROM holdfast.batch_leases(:ns))) IS TRUE
    AND lease.epoch > job.lease_epoch
    AND job.seq = ANY (lease.seqs)
  LIMIT 1
) AS batch_lease ON true

-- fragment: batch_leased_jobs
-- The jobs that are running under a batch lease.
SELECT job.seq, job.queue
FROM (SELECT unnest(seqs) AS seq, epoch FROM holdfast.batch_leases(:ns)) AS member
JOIN holdfast.job AS job ON member.seq <> 0
  AND job.lease_epoch < member.epoch
  AND @job_by_seq(member)

-- fragment: open_batches
-- The batches whose members a claim must skip. The function reads them in a new snapshot, and `'{}'` excludes none.
-- It ignores its last argument, which only delays the call until the wait in `claim_lock` is over.
SELECT token, worker_id, started_at, max_seq, last_queue, last_priority, last_run_at, last_seq, seqs
FROM holdfast.batch_leases_now(:ns, :queues, '{}', (SELECT length(result) FROM claim_lock))

-- fragment: is_not_batch_member
-- Skips the jobs that `open_batch` lists. The first test is a shortcut: most ready jobs are newer than all members.
(
  job.seq > (SELECT coalesce(max(max_seq), 0) FROM open_batch)
  -- @guard postgres-claim-skips-batch-members
  OR job.seq NOT IN (SELECT unnest(seqs) FROM open_batch)
)

-- fragment: members_of_concurrent_batches
-- The members of batches that were committed while the claim was locking `picked`. A batch does not change the rows of
-- its members, so a row lock alone does not show that a job is free. The function leaves out the batches in
-- `open_batch`. Its last argument delays the call until all picked jobs are locked.
SELECT unnest(seqs) AS seq
FROM holdfast.batch_leases_now(:ns, :queues, ARRAY(SELECT token FROM open_batch), (SELECT jobs FROM picked_total))

-- fragment: batch_guard_off
-- Turns off the trigger `batch_lease_guard` for the rest of the transaction. That trigger copies a member's lease into
-- its row before the row is updated. The statement must check the batches itself, or hold the lock on a queue policy
-- with `limited` set, because such a queue has no batches.
batch_guard_off AS MATERIALIZED (
  SELECT set_config('holdfast_batch.checked', 'on', true)
)
