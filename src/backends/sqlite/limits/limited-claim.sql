-- Claiming from a queue that has limits.
--
-- The claim locks the queue's policy, counts the running jobs, and picks from the ready and parked jobs (see
-- limited-claim.ts). It parks a job whose concurrency key is at its limit: the job leaves the ready index,
-- so later claims do not read it again.
--
-- A job that the worker has no handler for is parked under a label: byte 0x01 followed by the job's type (see
-- `deferred-types.ts`). The label is stored in `concurrency_key`, and the real key moves to `own_key`.
-- `key_without_label` is the real key in either case.
--
-- The header `positional` binds the named parameters by position, which is faster.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: queue_lock
-- Reads a queue's policy and the state of its limits. SQLite needs no row lock, because it allows only one write
-- transaction at a time.
SELECT
  --@include policy_columns
FROM holdfast_queue_policy
WHERE namespace_id = :ns AND queue = :queue

-- name: running_count_by_key
-- Counts running jobs per concurrency key from their leases. There is no separate counter, as running jobs are few.
-- The jobs of a topic (a queue that is ordered by partition) have their key in `own_key`.
SELECT coalesce(concurrency_key, own_key) AS key, count(*) AS jobs
FROM holdfast_job INDEXED BY holdfast_job_lease
WHERE namespace_id = :ns AND state = 'running' AND queue = :queue
GROUP BY 1

-- name: ready_keys
-- Lists a queue's ready jobs in claim order, with their concurrency keys and payload sizes.
SELECT
  seq, type,
  @key_without_label AS key,
  priority, run_at, octet_length(payload) AS bytes
-- This partial index is already in claim order. Naming it rules out a plan that sorts the queue.
FROM holdfast_job INDEXED BY holdfast_job_ready
WHERE @is_ready_in(:queue)
ORDER BY priority DESC, run_at, seq
LIMIT :limit

-- name: job_park (SQLite only)
-- Parks a ready job: moves it from the ready index to the index of its concurrency key, or of `label` if one is given.
--! positional
UPDATE holdfast_job
SET
  parked = 1,
  concurrency_key = coalesce(:label, @key_without_label),
  -- Like every assignment, this reads the row as it was before the update.
  own_key = CASE WHEN :label IS NOT NULL THEN @key_without_label END
WHERE seq = :seq AND state = 'queued'

-- name: job_unpark (SQLite only)
-- Unparks a job. If it was parked under a type label, its concurrency key is restored from `own_key`.
--! positional
UPDATE holdfast_job
SET
  parked = 0,
  concurrency_key = @key_without_label,
  own_key = NULL
WHERE seq = :seq

-- name: parked_count
-- Counts a queue's jobs that are parked under a concurrency key or type label. Topic jobs are parked without a key, so
-- they are not counted.
SELECT count(*) AS jobs
FROM holdfast_job INDEXED BY holdfast_job_parked
WHERE @is_parked_in(:queue) AND concurrency_key IS NOT NULL

-- name: parked_first
-- Lists the first jobs parked under a concurrency key or type label, in claim order. `parked_under` is that key or
-- label, and `key` is the job's real concurrency key.
--! positional
SELECT
  seq, type,
  @key_without_label AS key,
  concurrency_key AS parked_under, priority, run_at, octet_length(payload) AS bytes
FROM holdfast_job INDEXED BY holdfast_job_parked
WHERE @is_parked_in(:queue) AND concurrency_key = :key
ORDER BY priority DESC, run_at, seq
LIMIT :limit

-- name: parked_keys
-- Lists the keys that have parked jobs with one index lookup per key, however many jobs it has.
WITH RECURSIVE keys (key, key_count) AS (
  -- The first key. A branch of a UNION needs a subquery to have its own ORDER BY and LIMIT.
  SELECT *
  FROM (
    SELECT concurrency_key, 1 AS key_count
    FROM holdfast_job INDEXED BY holdfast_job_parked
    WHERE @is_parked_in(:queue) AND concurrency_key > :after
    ORDER BY concurrency_key
    LIMIT 1
  )
  UNION ALL
  -- The next key, or NULL after the last one.
  SELECT
    (
      SELECT concurrency_key
      FROM holdfast_job INDEXED BY holdfast_job_parked
      WHERE @is_parked_in(:queue) AND concurrency_key > keys.key
      ORDER BY concurrency_key
      LIMIT 1
    ),
    key_count + 1
  FROM keys
  WHERE keys.key IS NOT NULL AND key_count < :limit
)
SELECT key
FROM keys
WHERE key IS NOT NULL

-- name: parked_overdue
-- Lists the jobs parked under the labels of a type that have been ready since `before` or earlier.
SELECT id, token
FROM holdfast_job INDEXED BY holdfast_job_parked
WHERE namespace_id = :ns
  AND queue = :queue
  -- `:key` is the type's label. The range also covers that label followed by byte 0x01 and a concurrency key.
  AND concurrency_key >= :key
  AND concurrency_key < :key || char(2)
  AND state = 'queued'
  AND parked = 1
  AND updated_at <= :before
LIMIT :limit
