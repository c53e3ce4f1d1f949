-- Two advisory locks for claims of many jobs. Both are held until the claim commits.
--
-- - The claim lock makes the large claims of a queue take turns. Without it they all start at the same job and lock
--   each other's rows, so a saturated server spends its time on claims that get nothing. It only improves throughput:
--   a claim is also correct without it.
-- - The request lock marks a claim that had to wait for the claim lock. If the connection is lost during that wait, the
--   worker resends the claim, while the server keeps running the original. The resend waits for the request lock, so
--   that it finds the jobs that the original leased.
--
-- `claim_lock_wait(key, ms)` waits for an advisory lock, and returns false if it gives up (see claim/routines.sql).
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: batch_await_original (PostgreSQL only)
-- Runs before a resent claim. Waits up to `wait_ms` for the original claim to release its request lock.
--! args: worker_id text, nonce text, wait_ms bigint
SELECT holdfast.claim_lock_wait(@request_lock_key, :wait_ms)

-- fragment: batch_claim_lock
-- Takes the claim lock for the statement in claim.sql, which defines `clock`, `status` and `claimable_queue`. The CTE
-- `claim_lock` has one row, whose `result` is:
-- - 'free': the claim proceeds without waiting. It got the lock at once, or does not use it.
-- - 'waited': the claim got the lock after `waited_ms`.
-- - 'timeout': the claim did not get the lock, and must claim nothing.
claim_lock_attempt AS MATERIALIZED (
  SELECT
    -- The conditions take locks, so their order matters. CASE stops at the first one that is true.
    CASE
      -- The caller wants no lock, or the statement will claim nothing anyway.
      WHEN :lock_wait_ms IS NULL OR status.is_blocked OR NOT EXISTS (SELECT FROM claimable_queue) THEN 'free'
      -- With another default isolation level, the client wraps this statement in a READ COMMITTED transaction. Skip the
      -- lock, because it would block other claims until the COMMIT arrives, one round trip later.
      WHEN current_setting('default_transaction_isolation') <> 'read committed' THEN 'free'
      WHEN pg_try_advisory_xact_lock(lock_key) THEN 'free'
      -- Another claim has the claim lock, and the caller does not want to wait.
      WHEN :lock_wait_ms = 0 THEN 'timeout'
      -- Take the request lock before waiting. This fails if another send of the same claim holds it.
      WHEN NOT pg_try_advisory_xact_lock(@request_lock_key) THEN 'timeout'
      WHEN holdfast.claim_lock_wait(lock_key, :lock_wait_ms) THEN 'waited'
      ELSE 'timeout'
    END AS result
  FROM clock, status, @claim_lock_key(clock) AS lock_key
),
-- A separate CTE, so that `now_ms` reads the time after the wait. `clock.now` is the time before it.
claim_lock AS MATERIALIZED (
  SELECT result, CASE WHEN result = 'free' THEN 0 ELSE @now_ms - clock.now END AS waited_ms
  FROM claim_lock_attempt, clock
)

-- fragment: claim_lock_key(clock)
-- Claims take turns if they have the same namespace, first queue, period and slot. Advisory locks are shared by the
-- whole database, so the hash is seeded with a table's OID, which separates stores in different schemas.
hashtextextended(
  concat_ws('/', :ns, (:queues)[1], @claim_lock_period({clock}), @claim_lock_slot({clock})),
  'holdfast.batch_lease'::regclass::oid::bigint
)

-- fragment: claim_lock_period(clock)
-- The number of the current period. A claim keeps its lock while a stalled client does not read a large reply. The key
-- changes with each period, so such a client blocks the queue for one period at most.
{clock}.now / @claim_lock_period_ms

-- fragment: claim_lock_period_ms
3000

-- fragment: claim_lock_slot(clock)
-- Picks one of the queue's slots, using the time in microseconds as a random number.
{clock}.now_us % @claim_lock_slot_count

-- fragment: claim_lock_slot_count
-- How many claims of `limit` jobs may run at once: one claim of 500 jobs, or five of 100. With a single slot, small
-- claims would spend most of their time waiting for each other's commits.
greatest(1, @jobs_claimed_at_once / greatest(1, :limit))

-- fragment: jobs_claimed_at_once
500

-- fragment: request_lock_key
-- `nonce` identifies one claim of a worker, and stays the same when the claim is resent.
hashtextextended(:worker_id || ':' || :nonce, :ns::integer)
