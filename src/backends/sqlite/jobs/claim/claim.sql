-- Claiming ready jobs for a worker.

-- name: occupied_queues (SQLite only)
-- Lists the queues in which a claim has work, possibly with duplicates. Each index needs one lookup per queue, however
-- many jobs the queue has.
WITH RECURSIVE ready (queue) AS (
  SELECT ''
  UNION ALL
  SELECT (
    SELECT queue
    FROM holdfast_job INDEXED BY holdfast_job_ready
    WHERE namespace_id = :ns AND queue > ready.queue AND state = 'queued' AND parked = 0
    ORDER BY queue
    LIMIT 1
  )
  FROM ready
  WHERE ready.queue IS NOT NULL
),
parked (queue) AS (
  SELECT ''
  UNION ALL
  SELECT (
    SELECT queue
    FROM holdfast_job INDEXED BY holdfast_job_parked
    WHERE namespace_id = :ns AND queue > parked.queue AND state = 'queued' AND parked = 1
    ORDER BY queue
    LIMIT 1
  )
  FROM parked
  WHERE parked.queue IS NOT NULL
),
due (queue) AS (
  SELECT ''
  UNION ALL
  SELECT (
    SELECT queue
    FROM holdfast_job INDEXED BY holdfast_job_due
    WHERE namespace_id = :ns AND queue > due.queue AND state IN ('scheduled', 'retry_wait')
    ORDER BY queue
    LIMIT 1
  )
  FROM due
  WHERE due.queue IS NOT NULL
),
deadline (queue) AS (
  SELECT ''
  UNION ALL
  SELECT (
    SELECT queue
    FROM holdfast_job INDEXED BY holdfast_job_deadline
    WHERE namespace_id = :ns
      AND queue > deadline.queue
      AND deadline_at IS NOT NULL
      AND state <> 'running'
    ORDER BY queue
    LIMIT 1
  )
  FROM deadline
  WHERE deadline.queue IS NOT NULL
)
SELECT queue
FROM ready
WHERE queue > ''
UNION ALL
SELECT queue
FROM parked
WHERE queue > ''
UNION ALL
SELECT queue
FROM due
WHERE queue > ''
UNION ALL
SELECT queue
FROM deadline
WHERE queue > ''
LIMIT :limit

-- name: ready_first (SQLite only)
-- Returns the run time of the job that would be claimed next from a queue. Ignores the jobs that were set aside
-- (`parked`), for example by a limit on their concurrency key.
SELECT run_at
FROM holdfast_job INDEXED BY holdfast_job_ready
WHERE namespace_id = :ns AND queue = :queue AND state = 'queued' AND parked = 0
ORDER BY priority DESC, run_at, seq
LIMIT 1

-- name: ready_list (SQLite only)
-- Lists a queue's ready jobs in claim order. Hot path, so parameters are bound by position.
--! positional
--! arrays
--@include select_claimable
FROM holdfast_job INDEXED BY holdfast_job_ready
WHERE namespace_id = :ns AND queue = :queue AND state = 'queued' AND parked = 0
ORDER BY priority DESC, run_at, seq
LIMIT :limit

-- name: ready_get (SQLite only)
-- Reads a job that a claim has selected, by sequence number.
--! positional
--! arrays
--@include select_claimable
FROM holdfast_job
WHERE seq = :seq

-- name: due_next (SQLite only)
-- Returns the time at which a queue's next delayed job or retry is due.
SELECT run_at
FROM holdfast_job INDEXED BY holdfast_job_due
WHERE namespace_id = :ns AND queue = :queue AND state IN ('scheduled', 'retry_wait')
ORDER BY run_at
LIMIT 1

-- fragment: select_claimable
-- Selects the columns of a job to claim. `row.ts` and `claim.ts` read them by position.
SELECT
  seq, id, type, queue, payload, attempts, max_attempts, max_attempts_fixed, crashes, max_crashes, retry, timeout_ms,
  deadline_at, metadata, trace_id, keep_result_ms, lease_epoch, token, run_at, has_history,
  @real_concurrency_key AS key
