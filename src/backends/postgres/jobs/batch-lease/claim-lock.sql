-- The claim lock is an advisory lock that makes the large claims of a queue run one after another. Without it they all
-- start at the same job and lock each other's rows, so a saturated server spends its time on claims that get nothing.
--
-- `@name` and `--@include name` insert a fragment (see sql/sql-texts.ts).

-- name: batch_await_original (PostgreSQL only)
-- Waits until an earlier send of a claim has finished, if it had to wait for the claim lock. The server keeps running
-- that statement after its connection is lost, so it can still lease jobs.
--! args: worker_id text, nonce text, wait_ms bigint
SELECT holdfast.claim_lock_wait(@own_lock_key, :wait_ms)

-- fragment: batch_claim_lock
-- Takes the lock for claim.sql. `result` is 'free' if the claim got the lock at once or needs none, 'waited' if it got
-- the lock after `waited_ms`, and 'timeout' if it must claim nothing.
claim_lock_result AS MATERIALIZED (
  SELECT
    CASE
      WHEN :lock_wait_ms IS NULL OR status.is_blocked OR NOT EXISTS (SELECT FROM claimable_queue) THEN 'free'
      -- The statement then runs in a transaction, which would keep the lock for one more round trip.
      WHEN current_setting('default_transaction_isolation') <> 'read committed' THEN 'free'
      WHEN pg_try_advisory_xact_lock(key) THEN 'free'
      WHEN :lock_wait_ms = 0 THEN 'timeout'
      -- `batch_await_original` waits for this lock.
      WHEN NOT pg_try_advisory_xact_lock(@own_lock_key) THEN 'timeout'
      WHEN holdfast.claim_lock_wait(key, :lock_wait_ms) THEN 'waited'
      ELSE 'timeout'
    END AS result
  FROM clock, status, @queue_lock_key(clock) AS key
),
claim_lock AS MATERIALIZED (
  SELECT result, CASE WHEN result = 'free' THEN 0 ELSE @now_ms - clock.now END AS waited_ms
  FROM claim_lock_result, clock
)

-- fragment: queue_lock_key(clock)
-- A queue has one lock for claims of 500 jobs, five for claims of 100, and so on, so that small claims share commits.
-- The keys change every 3 s, because a client that does not read a large reply keeps the lock.
hashtextextended(
  concat_ws('/', :ns, (:queues)[1], {clock}.now / 3000, {clock}.now_us % greatest(1, 500 / greatest(1, :limit))),
  'holdfast.batch_lease'::regclass::oid::bigint
)

-- fragment: own_lock_key
-- Identifies one claim request. A resend has the same `nonce`.
hashtextextended(:worker_id || ':' || :nonce, :ns::integer)
