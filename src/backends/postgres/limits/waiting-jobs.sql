-- Reads the waiting and running jobs of a queue that has limits, for listings, policy changes and maintenance.
--
-- A claim (claim/routines.sql) parks a job whose concurrency key is at its limit: the job leaves the ready index, so
-- later claims do not read it again. A job that the worker has no handler for is parked under a label for its type.
-- A label replaces the job's `concurrency_key`, which moves to `own_key`. It starts with byte 0x01 and the job's type.
-- Real keys have no control characters, so only labels sort below 0x02 (see `deferred-types.ts`).
--
-- Each column of a `rows` header is sent as an array, and `:rows` lists them all.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: queue_lock
-- Locks the queues' policies, which serializes their claims until commit. The nested queries read the time only after
-- the lock is acquired, so that a wait does not leave it outdated.
--! rows: queue text
SELECT
  --@include policy_columns
FROM (
  SELECT *, @now_ms AS now
  FROM (
    SELECT *
    FROM holdfast.queue_policy
    WHERE namespace_id = :ns AND queue = ANY (:queue)
    ORDER BY queue
    FOR NO KEY UPDATE
  ) AS locked
) AS policy

-- name: running_count_by_key
-- Counts running jobs per concurrency key. There is no separate counter, because running jobs are always few.
-- A topic job has its key in `own_key`.
--! rows: queue text
SELECT coalesce(concurrency_key, own_key) AS key, count(*) AS jobs
FROM holdfast.job
WHERE namespace_id = :ns AND state = 'running' AND queue = ANY (:queue)
GROUP BY 1

-- name: ready_keys
-- Lists a queue's ready jobs in claim order, with their concurrency keys and payload sizes. It leaves out parked jobs,
-- which wait for a limit, a handler or their topic partition.
--! args: queue text, limit bigint
SELECT seq, type, @key_without_label AS key, priority, run_at, @payload_size AS bytes
FROM holdfast.job AS job
WHERE @is_ready_in(:queue)
ORDER BY priority DESC, run_at, seq
LIMIT :limit

-- name: parked_count
-- Counts a queue's jobs that are parked under a concurrency key or type label. Topic jobs are parked without a key, so
-- they are not counted.
--! args: queue text
SELECT count(*) AS jobs
FROM holdfast.job AS job
WHERE @is_parked_in(:queue) AND concurrency_key IS NOT NULL

-- name: parked_first
-- Lists the first jobs parked under a concurrency key or type label, in claim order. `parked_under` is that key or
-- label, and `key` is the job's real concurrency key.
--! args: queue text
--! rows: key text, limit bigint
SELECT first.*
FROM unnest(:rows) AS input (key, "limit")
CROSS JOIN LATERAL (
  SELECT
    job.seq, job.type,
    @key_without_label AS key,
    job.concurrency_key AS parked_under, job.priority, job.run_at,
    @payload_size AS bytes
  FROM holdfast.job AS job
  WHERE @is_parked_in(:queue) AND job.concurrency_key = input.key
  ORDER BY @claim_order
  LIMIT input."limit"
) AS first

-- name: parked_keys
-- Lists the first `limit` keys or labels after `after` that have parked jobs, with one index lookup for each.
--! args: queue text, after text, limit bigint
WITH RECURSIVE keys AS (
  -- The first key.
  (
    SELECT concurrency_key AS key, 1 AS key_count
    FROM holdfast.job AS job
    WHERE @is_parked_in(:queue) AND concurrency_key > :after
    ORDER BY concurrency_key
    LIMIT 1
  )
  UNION ALL
  -- The next key, or NULL after the last one.
  SELECT
    (
      SELECT job.concurrency_key
      FROM holdfast.job AS job
      WHERE @is_parked_in(:queue) AND job.concurrency_key > keys.key
      ORDER BY job.concurrency_key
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
-- Locks the jobs of one type that have waited for a handler since `before` or longer, so that maintenance can
-- dead-letter them. `key` is the label of the type.
--! args: queue text, key text, before bigint, limit bigint
SELECT id, token
FROM holdfast.job
WHERE namespace_id = :ns
  AND queue = :queue
  -- The range covers the label itself, and the longer labels that append byte 0x01 and a concurrency key to it.
  AND concurrency_key >= :key
  AND concurrency_key < :key || E'\x02'
  AND state = 'queued'
  AND parked
  AND updated_at <= :before
LIMIT :limit
FOR UPDATE SKIP LOCKED
