-- Makes the large claims of a queue run one after another. Concurrent claims all start at the same job, and each locks
-- the members of those that commit first. A saturated server would spend most of its time on claims that get nothing.
-- A queue has one lock for claims of 500 jobs, five for claims of 100, and so on, so that small claims share commits.
-- The keys change every 3 s, because a client that does not read a large reply keeps the lock. With another default
-- isolation level, the statement runs in a transaction, which would keep the lock for one more round trip.
claim_lock_result AS MATERIALIZED (
  SELECT
    CASE
      WHEN :lock_wait_ms IS NULL OR status.is_blocked OR NOT EXISTS (SELECT FROM claimable_queue) THEN 'free'
      WHEN current_setting('default_transaction_isolation') <> 'read committed' THEN 'free'
      WHEN pg_try_advisory_xact_lock(key) THEN 'free'
      WHEN :lock_wait_ms = 0 THEN 'timeout'
      -- `batch_await_original` waits for this lock.
      WHEN NOT pg_try_advisory_xact_lock(hashtextextended(:worker_id || ':' || :nonce, :ns::integer)) THEN 'timeout'
      WHEN holdfast.claim_lock_wait(key, :lock_wait_ms) THEN 'waited'
      ELSE 'timeout'
    END AS result
  FROM clock, status, hashtextextended(
    concat_ws('/', :ns, (:queues)[1], clock.now / 3000, clock.now_us % greatest(1, 500 / greatest(1, :limit))),
    'holdfast.batch_lease'::regclass::oid::bigint
  ) AS key
),
claim_lock AS MATERIALIZED (
  SELECT
    result,
    CASE
      WHEN result = 'free' THEN 0
      ELSE floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint - clock.now
    END AS waited_ms
  FROM claim_lock_result, clock
)
