-- Named limits. Each key of a limit is one row, whose `state` only TypeScript interprets (see shared/named-limit.ts).

-- name: named_limit_lock
-- Locks and reads a row, without writing a new version. The time is read after the lock is acquired.
--! args: id text
WITH locked AS MATERIALIZED (
  SELECT id, state FROM holdfast.named_limit WHERE namespace_id = :ns AND id = :id FOR UPDATE
)
SELECT id, state, @now_ms AS now FROM locked

-- name: named_limit_create
-- Creates a row with an empty state, or locks and reads the one that another session has just created.
--! args: id text
INSERT INTO holdfast.named_limit AS stored (namespace_id, id, expires_at, state)
VALUES (:ns, :id, 0, '')
ON CONFLICT (namespace_id, id) DO UPDATE SET state = stored.state
RETURNING id, state, @now_ms AS now

-- name: named_limit_set
-- Updates the row that `named_limit_lock` has returned.
--! args: id text, state text, expires_at bigint
UPDATE holdfast.named_limit
SET state = :state, expires_at = :expires_at
WHERE namespace_id = :ns AND id = :id

-- name: named_limit_find
-- Reads one row, unless it has expired.
--! args: id text
SELECT id, state, @now_ms AS now
FROM holdfast.named_limit
WHERE namespace_id = :ns AND id = :id AND expires_at > @now_ms

-- name: named_limit_list
-- Lists the rows that expire last.
--! args: limit bigint
SELECT id, state, @now_ms AS now
FROM holdfast.named_limit
WHERE namespace_id = :ns AND expires_at > (SELECT @now_ms)
ORDER BY expires_at DESC
LIMIT :limit

-- name: named_limit_prune
-- Deletes expired rows.
--! args: limit bigint
DELETE FROM holdfast.named_limit
WHERE namespace_id = :ns AND id = ANY (ARRAY(
  SELECT id
  FROM holdfast.named_limit
  WHERE namespace_id = :ns AND expires_at <= (SELECT @now_ms)
  ORDER BY expires_at
  LIMIT :limit
  FOR UPDATE SKIP LOCKED
))

-- name: named_limit_due
-- Lists the rows with waiters or a pause whose next call is overdue.
--! args: busy_expiry bigint, limit bigint
SELECT id
FROM holdfast.named_limit
WHERE namespace_id = :ns AND expires_at BETWEEN :busy_expiry AND :busy_expiry + (SELECT @now_ms)
ORDER BY expires_at
LIMIT :limit

-- name: limit_waiter_range
-- Reads entries of a waiting list in order.
--! args: id text, from text, to text, limit bigint
SELECT entry
FROM holdfast.limit_waiter
WHERE namespace_id = :ns AND id = :id AND entry >= :from AND entry < :to
ORDER BY entry
LIMIT :limit

-- name: limit_waiter_clear
-- Deletes a waiting list.
--! args: id text
DELETE FROM holdfast.limit_waiter WHERE namespace_id = :ns AND id = :id

-- fragment: named_waiters
-- The stored entries among the input rows. LIMIT forces one index lookup for each, whatever the statistics say.
:input_rows, LATERAL (
  SELECT ctid, entry FROM holdfast.limit_waiter
  WHERE namespace_id = :ns AND id = input.id AND entry = input.entry
  LIMIT 1
) AS waiter

-- name: limit_waiter_find
-- Returns the entries that exist.
--! rows: id text, entry text
SELECT waiter.entry FROM @named_waiters

-- name: limit_waiter_remove
-- Deletes entries.
--! rows: id text, entry text
DELETE FROM holdfast.limit_waiter WHERE ctid = ANY (ARRAY(SELECT waiter.ctid FROM @named_waiters))

-- name: limit_waiter_add
-- Adds entries.
--! rows: id text, entry text
INSERT INTO holdfast.limit_waiter (namespace_id, id, entry)
SELECT :ns, input.id, input.entry FROM :input_rows
ON CONFLICT DO NOTHING
