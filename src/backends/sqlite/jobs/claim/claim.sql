-- Claiming ready jobs for a worker. Jobs are claimed by priority, then by run time, then in enqueue order (`seq`). A
-- parked job is queued, but waits outside the ready index for a limit, a handler or its topic partition.
-- These statements only read. claim.ts then leases each job with `lease_add`, in the same transaction.
--
-- For speed, the header `positional` binds parameters by position, and `arrays` returns rows as arrays.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: occupied_queues (SQLite only)
-- Lists the queues in which a claim has work, possibly with duplicates. Each index needs one lookup per queue, however
-- many jobs the queue has.
-- Ready jobs.
SELECT queue
FROM (@scan_queues(holdfast_job INDEXED BY holdfast_job_ready, state = 'queued' AND parked = 0))
UNION ALL
-- Parked jobs, which may be able to run now.
SELECT queue
FROM (@scan_queues(holdfast_job INDEXED BY holdfast_job_parked, state = 'queued' AND parked = 1))
UNION ALL
-- Delayed jobs and retries, which may be due.
SELECT queue
FROM (@scan_queues(holdfast_job INDEXED BY holdfast_job_due, state IN ('scheduled', 'retry_wait')))
UNION ALL
-- Jobs whose deadline may have passed.
SELECT queue
FROM (@scan_queues(holdfast_job INDEXED BY holdfast_job_deadline, deadline_at IS NOT NULL AND state <> 'running'))
LIMIT :limit

-- name: ready_first (SQLite only)
-- Returns the run time of the job that would be claimed next from a queue.
SELECT run_at
FROM holdfast_job INDEXED BY holdfast_job_ready
WHERE @is_ready_in(:queue)
ORDER BY priority DESC, run_at, seq
LIMIT 1

-- name: ready_list (SQLite only)
-- Lists a queue's ready jobs in claim order.
--! positional
--! arrays
SELECT @claim_columns(run_at)
FROM holdfast_job INDEXED BY holdfast_job_ready
WHERE @is_ready_in(:queue)
ORDER BY priority DESC, run_at, seq
LIMIT :limit

-- name: ready_get (SQLite only)
-- Reads a job that a claim has selected, by sequence number.
--! positional
--! arrays
SELECT @claim_columns(run_at)
FROM holdfast_job
WHERE seq = :seq

-- name: due_next (SQLite only)
-- Returns the time at which a queue's next delayed job or retry is due.
SELECT run_at
FROM holdfast_job INDEXED BY holdfast_job_due
WHERE @is_delayed_in(:queue)
ORDER BY run_at
LIMIT 1

-- fragment: claim_columns(run_at)
-- The columns of a claimed job. `ClaimRow` in sql/jobs/row.ts reads them by position. The run time is a parameter,
-- because `lease_list_by_worker` adjusts it.
seq, id, type, queue, payload, attempts, crashes, lease_epoch, token, {run_at} AS run_at,
has_history + 2 * (progress IS NOT NULL) AS flags, @real_concurrency_key AS key,
iif(sequence IS NULL, NULL, created_at) AS sequenced_at, @each_option({column})
