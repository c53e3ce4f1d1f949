-- Returns the claimed jobs, followed by one summary row that reuses their columns for:
-- - the queues that have limits, and the queues that need a separate claim
-- - the first queue with job types that this worker cannot handle
-- - the queues that need a separate claim only because workers with different handlers share them
-- - whether due or expired jobs blocked the claim
-- - whether more jobs are ready, and when the next job is due
-- `SUMMARY_COLUMN` in claim.ts gives the position of each.
--@include claimed_jobs
UNION ALL
SELECT
  2 AS kind, NULL, NULL,
  array_to_string(
    ARRAY(
      SELECT policy.lane
      FROM policy
      WHERE policy.has_limits AND NOT policy.paused
    ),
    '/'
  ),
  array_to_string(ARRAY(SELECT policy.lane FROM policy WHERE policy.is_separate), '/'),
  (
    SELECT picked.lane
    FROM picked
    WHERE picked.type <> ALL (:types)
    LIMIT 1
  ),
  array_to_string(ARRAY(SELECT lane FROM policy WHERE is_separate AND NOT (has_limits OR by_key)), '/'),
  status.is_blocked::integer,
  (
    EXISTS (SELECT FROM picked WHERE picked.bytes_before >= :bytes)
    OR (SELECT count(*) FROM claimed) >= :limit
      AND EXISTS (
        SELECT 1
        FROM claimable_queue
        CROSS JOIN LATERAL (
          SELECT job.seq
          FROM holdfast.job AS job
          WHERE job.ns = :ns
            AND job.lane = claimable_queue.lane
            AND job.state = 'queued'
            AND NOT job.parked
          -- Scan from the end of the queue, where the first row is likely to be unclaimed.
          ORDER BY job.priority, job.run_at DESC, job.seq DESC
          LIMIT (SELECT count(*) + 1 FROM claimed)
        ) AS ready
        WHERE ready.seq NOT IN (SELECT seq FROM claimed)
      )
  )::integer,
  NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, status.due_at, NULL, NULL, NULL, NULL, status.now
FROM status
