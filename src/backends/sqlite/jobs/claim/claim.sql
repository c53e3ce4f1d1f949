-- Claiming ready jobs for a worker.

-- name: occupied_queues (SQLite only)
-- Lists the queues in which a claim has work, possibly with duplicates. Each index needs one lookup per queue, however
-- many jobs the queue has.
WITH RECURSIVE ready (lane) AS (
  SELECT ''
  UNION ALL
  SELECT (
    SELECT lane
    FROM holdfast_job INDEXED BY holdfast_job_ready
    WHERE ns = :ns AND lane > ready.lane AND state = 'queued' AND parked = 0
    ORDER BY lane
    LIMIT 1
  )
  FROM ready
  WHERE ready.lane IS NOT NULL
),
parked (lane) AS (
  SELECT ''
  UNION ALL
  SELECT (
    SELECT lane
    FROM holdfast_job INDEXED BY holdfast_job_parked
    WHERE ns = :ns AND lane > parked.lane AND state = 'queued' AND parked = 1
    ORDER BY lane
    LIMIT 1
  )
  FROM parked
  WHERE parked.lane IS NOT NULL
),
due (lane) AS (
  SELECT ''
  UNION ALL
  SELECT (
    SELECT lane
    FROM holdfast_job INDEXED BY holdfast_job_due
    WHERE ns = :ns AND lane > due.lane AND state IN ('scheduled', 'retry_wait')
    ORDER BY lane
    LIMIT 1
  )
  FROM due
  WHERE due.lane IS NOT NULL
),
deadline (lane) AS (
  SELECT ''
  UNION ALL
  SELECT (
    SELECT lane
    FROM holdfast_job INDEXED BY holdfast_job_deadline
    WHERE ns = :ns
      AND lane > deadline.lane
      AND deadline_at IS NOT NULL
      AND state <> 'running'
    ORDER BY lane
    LIMIT 1
  )
  FROM deadline
  WHERE deadline.lane IS NOT NULL
)
SELECT lane
FROM ready
WHERE lane > ''
UNION ALL
SELECT lane
FROM parked
WHERE lane > ''
UNION ALL
SELECT lane
FROM due
WHERE lane > ''
UNION ALL
SELECT lane
FROM deadline
WHERE lane > ''
LIMIT :limit

-- name: ready_first (SQLite only)
-- Returns the run time of the job that would be claimed next from a queue. Ignores the jobs that were set aside
-- (`parked`), for example by a limit on their concurrency key.
SELECT run_at
FROM holdfast_job INDEXED BY holdfast_job_ready
WHERE ns = :ns AND lane = :queue AND state = 'queued' AND parked = 0
ORDER BY priority DESC, run_at, seq
LIMIT 1

-- name: ready_list (SQLite only)
-- Lists a queue's ready jobs in claim order. Hot path, so parameters are bound by position.
--! bind: ns, queue, limit
--! arrays
--@include select_claimable
FROM holdfast_job INDEXED BY holdfast_job_ready
WHERE ns = ? AND lane = ? AND state = 'queued' AND parked = 0
ORDER BY priority DESC, run_at, seq
LIMIT ?

-- name: ready_get (SQLite only)
-- Reads a job that a claim has selected, by sequence number.
--! bind: seq
--! arrays
--@include select_claimable
FROM holdfast_job
WHERE seq = ?

-- name: due_next (SQLite only)
-- Returns the time at which a queue's next delayed job or retry is due.
SELECT run_at
FROM holdfast_job INDEXED BY holdfast_job_due
WHERE ns = :ns AND lane = :queue AND state IN ('scheduled', 'retry_wait')
ORDER BY run_at
LIMIT 1

-- fragment: select_claimable
-- Selects the columns of a job to claim. `row.ts` and `claim.ts` read them by position.
-- A job that a worker skipped because of its type has a label in `concurrency_key`, and its real key in `own_key`.
-- A label starts with byte 0x01, so only labels sort below 0x02 (see `deferred-types.ts`).
SELECT
  seq, id, type, lane, payload, attempts, max_attempts, max_attempts_fixed, crashes, max_crashes, retry, timeout_ms,
  deadline_at, metadata, trace_id, keep_result_ms, lease_epoch, token, run_at, recorded,
  CASE WHEN concurrency_key >= char(2) THEN concurrency_key ELSE own_key END AS key
