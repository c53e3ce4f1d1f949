-- The keys of unique, throttled and debounced jobs, and changes to jobs that have not started.
--
-- An enqueue locks and reads a key, decides in sql/deduplication/ whether to insert, skip or replace a job, and then
-- stores the key. `name` identifies a key within its namespace.
--
-- A parked job is queued, but waits outside the index of ready jobs for a limit, a handler or its topic partition.
-- Meanwhile, `own_key` may hold its concurrency key.
--
-- `i` is the 1-based position of an input row. Some writes return it for each row they changed.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: deduplication_lock
-- Locks keys, and then the unclaimed debounced jobs of the keys marked `replaces`. A missing key is inserted with
-- `owner_id`. With `wait_ms`, returns the keys that stayed locked for longer than that.
--! args: wait_ms integer
--! rows: name text, owner_id text, replaces integer
WITH busy_keys AS MATERIALIZED (SELECT holdfast.deduplication_lock(:ns, :name, :owner_id, :wait_ms) AS names),
locked_jobs AS MATERIALIZED (
  SELECT
    busy_keys.names,
    holdfast.debounced_lock(
      :ns,
      ARRAY(
        SELECT input.name
        FROM unnest(:name, :replaces) AS input (name, replaces)
        WHERE input.replaces = 1 AND input.name <> ALL (busy_keys.names)
      )
    ) AS locked
  FROM busy_keys
)
SELECT unnest(names) AS name
FROM locked_jobs
-- Always true. Reading `locked` makes the server call `debounced_lock`.
WHERE locked IS NOT NULL

-- name: deduplication_try_lock
-- Locks the keys of finished jobs without waiting. It returns the keys that it cannot lock, and records them in
-- `deduplication_deferred` to be updated later.
--! rows: name text
WITH locked AS MATERIALIZED (
  SELECT key.name
  FROM unnest(:name) AS input (name)
  JOIN holdfast.deduplication AS key ON @key_by_name
  FOR UPDATE OF key
  -- @guard postgres-ack-skips-locked-key
  SKIP LOCKED
),
skipped AS MATERIALIZED (
  SELECT unnest(:name) COLLATE "C" AS name
  EXCEPT
  SELECT name
  FROM locked
)
INSERT INTO holdfast.deduplication_deferred (namespace_id, name)
SELECT :ns, name
FROM skipped
RETURNING name

-- name: deduplication_find
-- Returns one row per given key, whether or not it is stored. A state is NULL if that job is finished or deleted.
-- The owner is the job that holds the key, and the follow-up is a debounced job that waits for the owner to finish.
-- `unclaimed_since` is the creation time of the job in `debounced_id`, if that job was never claimed.
--! rows: name text, queue text
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
SELECT
  input.name, key.owner_id, key.follow_up_id, key.debounced_id, key.expires_at, key.senders, clock.now,
  (
    SELECT job.state
    FROM holdfast.job AS job
    WHERE job.namespace_id = key.namespace_id AND job.id = key.owner_id
  ) AS owner_state,
  (
    SELECT job.state
    FROM holdfast.job AS job
    WHERE job.namespace_id = key.namespace_id AND job.id = key.follow_up_id
  ) AS follow_up_state,
  (
    SELECT CASE WHEN job.lease_epoch = 0 THEN job.created_at END
    FROM holdfast.job AS job
    WHERE job.namespace_id = key.namespace_id AND job.id = key.debounced_id
  ) AS unclaimed_since,
  (
    SELECT job.run_at
    FROM holdfast.job AS job
    WHERE job.namespace_id = key.namespace_id AND job.id = key.debounced_id
  ) AS debounced_run_at,
  EXISTS (
    SELECT FROM holdfast.enqueue_limiter AS limiter
    WHERE limiter.namespace_id = :ns AND limiter.queue = input.queue AND limiter.topic
  )::integer AS is_topic
FROM clock
CROSS JOIN unnest(:rows) AS input (name, queue)
LEFT JOIN LATERAL (
  SELECT key.*
  FROM holdfast.deduplication AS key
  WHERE @key_by_name
  LIMIT 1
) AS key ON true

-- name: deduplication_set
-- Updates deduplication keys that the caller has locked. `KeyRow` in sql/deduplication/key.ts describes the columns.
--! rows: name text, owner_id text, follow_up_id text, debounced_id text, expires_at bigint, senders text
UPDATE holdfast.deduplication AS key
SET
  owner_id = input.owner_id,
  follow_up_id = input.follow_up_id,
  debounced_id = input.debounced_id,
  expires_at = input.expires_at,
  senders = input.senders
FROM unnest(:rows) AS input (name, owner_id, follow_up_id, debounced_id, expires_at, senders)
WHERE @key_by_name

-- name: deduplication_drop
-- Deletes deduplication keys that no job holds any more. The caller has locked them.
--! rows: name text
DELETE FROM holdfast.deduplication AS key
USING unnest(:name) AS input (name)
WHERE @key_by_name

-- name: deduplication_any_deferred (PostgreSQL only)
-- Returns a row if any deduplication key is deferred: its job has finished, but the key was locked and still needs an
-- update.
SELECT seq
FROM holdfast.deduplication_deferred
WHERE namespace_id = :ns
ORDER BY seq
LIMIT 1

-- name: deduplication_prune
-- Deletes throttle keys whose period has ended.
--! args: limit bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
input AS MATERIALIZED (
  SELECT key.name
  FROM holdfast.deduplication AS key
  WHERE key.namespace_id = :ns
    AND key.expires_at <= (SELECT now FROM clock)
  ORDER BY key.expires_at
  LIMIT :limit
  FOR UPDATE SKIP LOCKED
)
DELETE FROM holdfast.deduplication AS key
USING input
WHERE @key_by_name

-- name: deduplication_take_deferred (PostgreSQL only)
-- Removes and returns the deferred keys that it can lock, and those that no longer exist (`is_locked` = 0). A key
-- is deferred if it was locked when its job finished.
--! args: limit bigint
WITH available AS MATERIALIZED (
  SELECT input.ctid AS row_id, input.name, locked.name IS NOT NULL AS is_locked
  FROM holdfast.deduplication_deferred AS input
  LEFT JOIN LATERAL (
    SELECT key.name
    FROM holdfast.deduplication AS key
    WHERE @key_by_name
    LIMIT 1
    FOR UPDATE SKIP LOCKED
  ) AS locked ON true
  WHERE input.namespace_id = :ns
    AND (
      locked.name IS NOT NULL
      OR (SELECT true FROM holdfast.deduplication AS key WHERE @key_by_name) IS NULL
    )
  ORDER BY input.seq
  LIMIT :limit
  FOR UPDATE OF input SKIP LOCKED
),
deleted AS (
  DELETE FROM holdfast.deduplication_deferred AS deferred
  WHERE deferred.ctid = ANY (ARRAY(SELECT row_id FROM available))
)
SELECT name, is_locked::integer
FROM available

-- name: job_replace
-- Gives locked, unclaimed jobs the fields of a later debounced enqueue. The concurrency key may change, so a parked job
-- is unparked.
--! rows: id text, state text, updated_at bigint, priority integer, run_at bigint, @each_option({column} {wire_type})
--! rows: replay_of text, payload value, concurrency_key text, deduplication json
UPDATE holdfast.job AS job
SET
  state = input.state,
  updated_at = input.updated_at,
  priority = input.priority,
  run_at = input.run_at,
  @each_option({column} = input.{column}::{column_type}),
  replay_of = input.replay_of,
  payload = @value_if_json(input.payload),
  payload_bytes = @value_if_bytes(input.payload),
  concurrency_key = input.concurrency_key,
  deduplication = input.deduplication,
  -- The concurrency key may have changed, so a job that was parked under the old key returns to the ready index.
  parked = false,
  own_key = NULL
FROM unnest(:rows) WITH ORDINALITY AS input (
  id, state, updated_at, priority, run_at, @each_option({column}), replay_of, payload, concurrency_key, deduplication,
  i
)
-- An epoch of 0 means that the job was never claimed.
WHERE job.lease_epoch = 0 AND @job_by_id
RETURNING input.i, input.updated_at AS now

-- name: job_edit
-- Changes a locked job that has not started, and returns its state. A NULL parameter leaves its column unchanged, and
-- so does `sets_metadata` = 0. A parked job is unparked, unless it belongs to a topic.
--! args: seq bigint, payload value, priority integer, sets_metadata integer, metadata json, run_at bigint
--! args: delay_ms bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
UPDATE holdfast.job AS job
SET
  payload = CASE
    WHEN :payload IS NULL THEN job.payload
    WHEN left(:payload, 2) <> E'\\x' THEN input.payload::json
  END,
  payload_bytes = CASE
    WHEN :payload IS NULL THEN job.payload_bytes
    WHEN left(:payload, 2) = E'\\x' THEN decode(substr(input.payload, 3), 'hex')
  END,
  priority = coalesce(:priority, job.priority),
  metadata = CASE WHEN :sets_metadata = 1 THEN :metadata::json ELSE job.metadata END,
  run_at = coalesce(input.run_at, job.run_at),
  state = CASE
    WHEN job.state = 'waiting' OR input.run_at IS NULL THEN job.state
    WHEN input.run_at > input.now THEN 'scheduled'
    ELSE 'queued'
  END,
  updated_at = input.now,
  parked = job.partition_queue IS NOT NULL,
  own_key = CASE WHEN job.partition_queue IS NOT NULL THEN job.own_key END,
  concurrency_key = @key_without_label
-- OFFSET keeps the planner from evaluating both casts of the payload in advance.
FROM (
  SELECT :seq AS seq, :payload AS payload, coalesce(:run_at, now + :delay_ms) AS run_at, now
  FROM clock
  OFFSET 0
) AS input
WHERE @job_by_seq
RETURNING job.state

-- fragment: key_by_name
-- Forces one index lookup per deduplication key (see archive_by_id).
key.namespace_id + 0 = :ns AND key.name = ANY (ARRAY[input.name])

-- fragment: is_not_being_replaced
-- Skips a debounced job that an open transaction is replacing, so that the claim does not wait for it. Otherwise it
-- locks the job, which then cannot be replaced before the claim commits. Jobs without deduplication are not locked.
-- Only a transaction that has locked the queue's policy has an id, so a listing neither locks nor skips anything.
(job.deduplication IS NULL OR pg_current_xact_id_if_assigned() IS NULL OR holdfast.job_try_lock(job.seq, job.xmin))
