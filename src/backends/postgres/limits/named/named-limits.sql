-- Named limits. Each key of a limit is one row, whose `state` is a `LimitState` (see shared/limit-record.ts).

-- name: named_limit_change (PostgreSQL only)
-- Applies a `limit.change` request, and returns its reply as JSON.
--! args: id text, request json
SELECT holdfast.limit_change(:ns, :id, :request::jsonb)::text AS reply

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

-- name: named_limit_due
-- Lists the rows with waiters or a pause whose next call is overdue.
--! args: busy_expiry bigint, limit bigint
SELECT id
FROM holdfast.named_limit
WHERE namespace_id = :ns AND expires_at BETWEEN :busy_expiry AND :busy_expiry + (SELECT @now_ms)
ORDER BY expires_at
LIMIT :limit
