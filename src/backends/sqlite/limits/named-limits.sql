-- Named limits. Each key of a limit is one row, whose `state` only TypeScript interprets (see shared/named-limit.ts).

-- name: named_limit_lock (SQLite only)
-- Reads a row, even if it has expired.
SELECT id, state, :now AS now FROM holdfast_named_limit WHERE namespace_id = :ns AND id = :id

-- name: named_limit_create (SQLite only)
-- Creates a row with an empty state.
INSERT INTO holdfast_named_limit (namespace_id, id, expires_at, state)
VALUES (:ns, :id, 0, '')
RETURNING id, state, :now AS now

-- name: named_limit_set (SQLite only)
-- Updates the row that `named_limit_lock` has returned.
UPDATE holdfast_named_limit
SET state = :state, expires_at = :expires_at
WHERE namespace_id = :ns AND id = :id

-- name: named_limit_find
-- Reads one row, unless it has expired.
SELECT id, state, :now AS now
FROM holdfast_named_limit
WHERE namespace_id = :ns AND id = :id AND expires_at > :now

-- name: named_limit_list
-- Lists the rows that expire last.
SELECT id, state, :now AS now
FROM holdfast_named_limit
WHERE namespace_id = :ns AND expires_at > :now
ORDER BY expires_at DESC
LIMIT :limit

-- name: named_limit_prune (SQLite only)
-- Deletes expired rows.
DELETE FROM holdfast_named_limit
WHERE namespace_id = :ns AND id IN (
  SELECT id
  FROM holdfast_named_limit
  WHERE namespace_id = :ns AND expires_at <= :now
  ORDER BY expires_at
  LIMIT :limit
)

-- name: named_limit_due
-- Lists the rows with waiters or a pause whose next call is overdue.
SELECT id
FROM holdfast_named_limit
WHERE namespace_id = :ns AND expires_at BETWEEN :busy_expiry AND :busy_expiry + :now
ORDER BY expires_at
LIMIT :limit

-- name: limit_waiter_range (SQLite only)
-- Reads entries of a waiting list in order.
SELECT entry
FROM holdfast_limit_waiter
WHERE namespace_id = :ns AND id = :id AND entry >= :from AND entry < :to
ORDER BY entry
LIMIT :limit

-- name: limit_waiter_clear (SQLite only)
-- Deletes a waiting list.
DELETE FROM holdfast_limit_waiter WHERE namespace_id = :ns AND id = :id

-- name: limit_waiter_find (SQLite only)
-- Returns an entry if it exists.
SELECT entry FROM holdfast_limit_waiter WHERE namespace_id = :ns AND id = :id AND entry = :entry

-- name: limit_waiter_remove (SQLite only)
-- Deletes an entry.
DELETE FROM holdfast_limit_waiter WHERE namespace_id = :ns AND id = :id AND entry = :entry

-- name: limit_waiter_add (SQLite only)
-- Adds an entry.
INSERT INTO holdfast_limit_waiter (namespace_id, id, entry) VALUES (:ns, :id, :entry) ON CONFLICT DO NOTHING
