-- The state of each concurrency key, for fair queues and per-key limits.
--
-- Terms:
-- - A parked job is queued, but is indexed by its key instead of with the ready jobs. A key with such jobs has a row.
-- - A deferred job is one that a worker had no handler for. It is parked under a label: byte 0x01, its type and key.
-- - A hint is a row in `key_hint`. An enqueue that parks jobs adds one, which tells claims to check the key.

-- fragment: key_columns
-- Claims serve keys in the order of the three `rank_` columns, and skip a key while it has a `wake_at`. In a fair
-- queue, `rank_seq` is the key's turn in a round-robin rotation. schema.sql describes the other columns.
key, rank_priority, rank_at, rank_seq, served, wake_at, limited_until, rate_debt, rate_at, rate_of, settings

-- name: key_find
-- Reads the state of the given concurrency keys.
--! positional
SELECT @key_columns
FROM holdfast_key_state
WHERE namespace_id = :ns AND queue = :queue AND key = :key

-- name: key_next
-- Lists the concurrency keys that have parked jobs and are neither paused nor rate limited, in the order in which to
-- serve them. `type` is empty, or selects the jobs that were deferred for workers with that handler.
SELECT @key_columns
FROM holdfast_key_state INDEXED BY holdfast_key_state_next
WHERE namespace_id = :ns
  AND queue = :queue
  AND type = :type
  AND rank_seq IS NOT NULL
  AND wake_at IS NULL
ORDER BY rank_priority, rank_at, rank_seq
LIMIT :limit

-- name: key_save
-- Stores the state of concurrency keys. The caller holds the lock on the queue's policy.
--! positional
INSERT INTO holdfast_key_state (namespace_id, queue, @key_columns, type)
VALUES (
  :ns, :queue, :key, :rank_priority, :rank_at, :rank_seq, :served, :wake_at, :limited_until, :rate_debt, :rate_at,
  :rate_of, :settings, :type
)
ON CONFLICT (namespace_id, queue, key) DO UPDATE SET
  rank_priority = excluded.rank_priority,
  rank_at = excluded.rank_at,
  rank_seq = excluded.rank_seq,
  served = excluded.served,
  wake_at = excluded.wake_at,
  limited_until = excluded.limited_until,
  rate_debt = excluded.rate_debt,
  rate_at = excluded.rate_at,
  rate_of = excluded.rate_of,
  settings = excluded.settings

-- name: key_rotate
-- Moves keys to the end of a fair queue's rotation, by adding `shift` to each turn from `first_turn` to `last_turn`.
UPDATE holdfast_key_state INDEXED BY holdfast_key_state_next
SET rank_seq = rank_seq + :shift
WHERE namespace_id = :ns
  AND queue = :queue
  -- An empty type selects the main rotation, as opposed to the rotations of deferred job types.
  AND type = ''
  AND rank_priority = :rank_priority
  AND rank_at = 0
  AND rank_seq BETWEEN :first_turn AND :last_turn
  AND wake_at IS NULL

-- name: key_drop
-- Deletes the state of idle concurrency keys.
DELETE FROM holdfast_key_state
WHERE namespace_id = :ns AND queue = :queue AND key = :key

-- name: key_count
-- Counts the jobs parked under each concurrency key, up to the limit.
SELECT :key AS key, count(*) AS jobs
FROM (
  SELECT 1
  FROM holdfast_job INDEXED BY holdfast_job_parked
  WHERE @is_parked_in(:queue) AND concurrency_key = :key
  LIMIT :limit
)

-- name: key_due
-- Lists the concurrency keys with parked jobs whose pause or rate limit has ended.
SELECT key
FROM holdfast_key_state INDEXED BY holdfast_key_state_wake
WHERE namespace_id = :ns AND queue = :queue AND wake_at <= :until
ORDER BY wake_at
LIMIT :limit

-- name: key_expired
-- Lists the concurrency keys whose pause has ended and whose token bucket is full again.
SELECT key
FROM holdfast_key_state INDEXED BY holdfast_key_state_limited
WHERE namespace_id = :ns AND queue = :queue AND limited_until <= :until
ORDER BY limited_until
LIMIT :limit

-- name: key_page
-- Lists the concurrency keys that have state, in order. `with_settings` keeps only those with an override or a pause.
SELECT key
FROM holdfast_key_state
WHERE namespace_id = :ns
  AND queue = :queue
  AND key > :after
  AND (:with_settings = 0 OR settings IS NOT NULL)
ORDER BY key
LIMIT :limit

-- name: key_status
-- Returns what a claim needs to know before it picks jobs: whether there are unparked ready jobs, hints or deferred
-- jobs, when the next blocked key may be served, and until when any key has a limit of its own.
SELECT
  EXISTS (SELECT 1 FROM holdfast_job INDEXED BY holdfast_job_ready WHERE @is_ready_in(:queue)) AS has_ready,
  EXISTS (SELECT 1 FROM holdfast_key_hint WHERE namespace_id = :ns AND queue = :queue) AS has_hints,
  EXISTS (
    SELECT 1
    FROM holdfast_key_state
    -- This range holds the labels of deferred jobs, which start with character 1 (see `deferred-types.ts`).
    WHERE namespace_id = :ns AND queue = :queue AND key > char(1) AND key < char(2)
  ) AS has_deferred,
  (
    SELECT min(wake_at)
    FROM holdfast_key_state INDEXED BY holdfast_key_state_wake
    WHERE namespace_id = :ns AND queue = :queue AND wake_at IS NOT NULL
  ) AS wake_at,
  (
    SELECT max(limited_until)
    FROM holdfast_key_state INDEXED BY holdfast_key_state_limited
    WHERE namespace_id = :ns AND queue = :queue AND limited_until IS NOT NULL
  ) AS limited_until,
  :now AS now

-- name: hint_queues
-- Lists the queues that have hints, with one index lookup per queue.
--@include scan_queues(holdfast_key_hint, true)

-- name: hint_take
-- Deletes and returns the hints of the first `limit` keys after `after`.
DELETE FROM holdfast_key_hint
WHERE namespace_id = :ns
  AND queue = :queue
  AND key IN (
    SELECT key
    FROM holdfast_key_hint
    WHERE namespace_id = :ns AND queue = :queue AND key > :after
    ORDER BY key
    LIMIT :limit
  )
RETURNING key, seq

-- name: queue_advance
-- Saves the token bucket, the turn counter and the cursors of a queue after a claim.
UPDATE holdfast_queue_policy
SET
  rate_debt = :rate_debt,
  rate_at = :rate_at,
  last_turn = :last_turn,
  parked_after = :parked_after,
  scan_after = :scan_after,
  is_rescanning = :is_rescanning,
  by_key = :by_key
WHERE namespace_id = :ns AND queue = :queue

-- name: queue_rescan
-- Makes claims serve a queue by key, and restarts the scan that brings the state of every key up to date.
-- `limited` tells claims to check the queue's limits and parked jobs.
INSERT INTO holdfast_queue_policy (namespace_id, queue, paused, limited, by_key, is_rescanning)
VALUES (:ns, :queue, 0, 1, 1, 1)
ON CONFLICT (namespace_id, queue) DO UPDATE SET
  limited = 1,
  by_key = 1,
  is_rescanning = 1,
  scan_after = ''

-- name: enqueue_limiter_set_fair
-- Sets whether enqueues park the jobs of a queue by key.
UPDATE holdfast_enqueue_limiter
SET fair = :fair
WHERE namespace_id = :ns AND queue = :queue

-- name: fair_queues (SQLite only)
-- Lists the fair queues. It runs once per enqueue step.
--! positional
SELECT queue
FROM holdfast_enqueue_limiter INDEXED BY holdfast_enqueue_limiter_fair
WHERE namespace_id = :ns AND fair = 1

-- name: job_park_fair (SQLite only)
-- Parks a new job of a fair queue under its key, and adds a hint for the key. Jobs without a key get the label 0x01.
--! positional
UPDATE holdfast_job
SET parked = 1, concurrency_key = coalesce(concurrency_key, char(1))
-- `|| ''` here and `+ 0` below hide the column from the planner, so that it looks the job up by id.
WHERE namespace_id = :ns AND id = :id AND state || '' = 'queued';

--! positional
INSERT INTO holdfast_key_hint (namespace_id, queue, key, seq)
SELECT namespace_id, queue, concurrency_key, seq
FROM holdfast_job
WHERE namespace_id = :ns AND id = :id AND parked + 0 = 1
ON CONFLICT DO NOTHING
