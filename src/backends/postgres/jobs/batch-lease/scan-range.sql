-- Chooses where a large claim (claim.sql) starts to read the index of ready jobs. Jobs that run under a batch lease
-- keep the state `queued`, so they stay at the front of that index. To avoid reading them all, a claim starts after a
-- recently claimed job, `last`, and then wraps around. The index order is `priority DESC, run_at, seq`.
--
-- `@name` and `--@include name` insert a fragment (see sql/sql-texts.ts).

-- fragment: batch_scan_ranges
-- Defines `scan_range`: the parts of the index to read, in order. `open_batch` has the current batch leases. Contention
-- is high if other workers have recently opened several of them, or if this claim has waited for another claim.
contention AS MATERIALIZED (
  SELECT count(*) >= @contention_batches_min OR (SELECT result = 'waited' FROM claim_lock) AS is_high
  FROM open_batch
  WHERE worker_id <> :worker_id AND started_at > (SELECT now FROM clock) - @contention_window_ms
),
scan_range AS MATERIALIZED (
  SELECT claimable_queue.queue, bounds.*
  FROM claimable_queue
  LEFT JOIN LATERAL (
    -- The first branch applies under low contention, and the second under high contention.
    @last_claimed_by_process(claimable_queue.queue)
    UNION ALL
    (@last_claimed_by_batches(claimable_queue.queue))
    LIMIT 1
  ) AS last ON true
  -- Nearly the limits of bigint. They stand for "no bound".
  CROSS JOIN (SELECT -9000000000000000000 AS low, 9000000000000000000 AS high) AS extreme
  CROSS JOIN LATERAL (
    -- For example, if `last` has priority 5, the claim reads priorities above 5, then the jobs of priority 5 after
    -- `last`, then those up to `last`, and then priorities below 5. Without a `last`, row 1 is the whole queue.
    VALUES
    -- highest priority         lowest priority                           starts after           ends at
    (high,                      coalesce(last.priority::bigint + 1, low), low, low,              high, high),
    (last.priority,             last.priority,                            last.run_at, last.seq, high, high),
    (last.priority,             last.priority,                            low, low,              last.run_at, last.seq),
    (last.priority::bigint - 1, low,                                      low, low,              high, high)
  ) AS bounds (max_priority, min_priority, after_run_at, after_seq, until_run_at, until_seq)
  -- Without a `last`, only the first range remains.
  WHERE bounds.max_priority IS NOT NULL
    -- A claim that gave up waiting for another claim reads nothing (see claim-lock.sql).
    AND (SELECT result <> 'timeout' FROM claim_lock)
)

-- fragment: contention_batches_min
4

-- fragment: contention_window_ms
5000

-- fragment: last_claimed_by_process(queue)
-- Under low contention, the job that this process claimed last. An entry of `positions` is `queue/priority/run_at/seq`.
SELECT
  split_part(entry, '/', 2)::integer AS priority, split_part(entry, '/', 3)::bigint AS run_at,
  split_part(entry, '/', 4)::bigint AS seq
FROM unnest(:positions) AS entry
WHERE split_part(entry, '/', 1) = {queue} AND NOT (SELECT is_high FROM contention)

-- fragment: last_claimed_by_batches(queue)
-- Under high contention, the job that is last in index order among all open batches.
SELECT last_priority, last_run_at, last_seq
FROM open_batch
WHERE last_queue = {queue}
  AND (SELECT is_high AND @may_skip_queue_front FROM contention)
ORDER BY last_priority, last_run_at DESC, last_seq DESC
LIMIT 1

-- fragment: may_skip_queue_front
-- False for about one claim in 16, using the time in microseconds as a random number. That claim starts at the front of
-- the queue, so that a job which becomes ready there does not wait for the backlog.
(SELECT now_us FROM clock) % 16 <> 0
